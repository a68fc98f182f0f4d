package io.murmur.leaderless.repair.scrub;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.machine.Message;

/// The results that scrub reports to its own node.
public sealed interface ScrubNotice extends Message {

    /// Rows were read.
    ///
    /// @param bytes total size of their objects
    record Read(int rows, long bytes) implements ScrubNotice {}

    /// A row or a segment is damaged.
    record Found(int partition, Flaw flaw) implements ScrubNotice {}

    /// All rows of a partition were read.
    record Finished(int partition) implements ScrubNotice {}
}
