package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import java.util.function.Consumer;

/// A replica that is being recovered from disk at startup. It consists of its checkpoint and the log records that
/// have been replayed on top of that checkpoint.
public interface StoredGroup {

    /// Reads and applies one record that [GroupHost#write] has written.
    ///
    /// @param record the number of the log record that contains it
    void replay(BytesReader in, long record);

    /// Returns whether records are missing between the checkpoint and the log.
    boolean hasGap();

    /// Marks the replica as one that may have forgotten votes or promises, because the disk was rolled back or has
    /// lost other data of the node.
    ///
    /// @return a writer for the log record that persists this mark
    Consumer<BytesWriter> suspend();

    /// Starts the replica. The shard calls this method on its own thread.
    HostedGroup start(GroupHost host, Replicas replicas);
}
