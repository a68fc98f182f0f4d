package io.murmur.leaderless.repair.scrub;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.Message;

/// The inputs of [ScrubMachine].
public sealed interface ScrubInput extends Message {

    /// This node has replied to a request. Replies to the requests of other machines are ignored.
    record Answered(SyncReply reply) implements ScrubInput {}

    /// Time has passed.
    ///
    /// @param clients client operations running at this node
    record Ticked(int clients) implements ScrubInput {}
}
