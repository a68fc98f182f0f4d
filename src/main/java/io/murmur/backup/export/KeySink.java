package io.murmur.backup.export;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import java.io.IOException;

/// Receives the keys that a [ClusterReader] reads. Keys arrive in parts. A part is one partition or one group of a
/// namespace.
public interface KeySink {

    /// Sets the position to which [#rewind] returns. The parts that follow belong to one `paxos` namespace, or to one
    /// consistent cut, which is a frozen state of one or more Raft groups.
    default void mark() throws IOException {}

    /// Discards the parts since the last [#mark]. The reader sends them again, for example because a leader has lost
    /// their cut in an election.
    default void rewind() throws IOException, CommandFailed, InterruptedException {}

    /// Starts a part. The keys up to [#endPart] belong to it.
    ///
    /// @param part the number of the partition, or the index of the group within its namespace
    default void beginPart(String namespace, int part) {}

    /// Adds a key. The keys of a part arrive in ascending order.
    void add(DumpedKey key) throws IOException, CommandFailed, InterruptedException;

    default void endPart() throws IOException {}
}
