package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import java.util.function.Consumer;

/// A replica that is being read from the disk: its checkpoint, and the log records that were replayed behind it.
public interface StoredGroup {

    /// Reads and applies one record that [GroupHost#write] has written.
    ///
    /// @param record the number of the log record that contains it
    void replay(BytesReader in, long record);

    /// Whether records are missing between the checkpoint and the log.
    boolean hasGap();

    /// Notes that the disk may have forgotten promises, since it was rolled back or has lost other data of its node.
    ///
    /// @return writes the record that says so
    Consumer<BytesWriter> suspend();

    /// Starts the replica, on the thread of the shard.
    HostedGroup start(GroupHost host, Replicas replicas);
}
