package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.function.Consumer;

/// The interface through which a [PaxosReplica] reaches the outside world: the clock, the network, the log and the
/// disk.
public interface PaxosStep extends PaxosMeter {

    Now now();

    /// Returns the current monotonic time. Unlike [#now], it advances during a long command.
    long runningNanos();

    /// Returns the time at which the message that is being handled reached this node.
    long arrivedNanos();

    /// Returns whether a node has been heard from recently.
    boolean isReachable(NodeId node);

    /// Returns the measured round trip time of the link to a node. It is 0 for this node, and while there is no
    /// measurement.
    long roundTripNanos(NodeId node);

    /// Returns whether the link to a node is so long that extra messages are worth sending to save waiting time.
    boolean isFar(NodeId node);

    /// Returns whether all nodes know the messages of the [Shortcuts].
    boolean hasShortcuts();

    /// Sends a message to a node, which may be this node.
    void send(NodeId to, Message message);

    /// Sends a message to all nodes.
    void announce(Message message);

    /// Reports that this replica has stored a new value for a key, so that clients that cache the key are notified.
    ///
    /// @param writer the `NOLOOP` connection that made the change and needs no notification, or 0
    default void changed(Key key, long writer) {}

    /// Adds a record to the log.
    void write(Consumer<BytesWriter> record);

    /// Returns whether the current batch may write another register before the log is synced.
    boolean hasBatchCapacity();

    /// Starts reading rows from disk. [PaxosReplica#onRowsLoaded] is called when they are in memory.
    void load(WantedRows wanted);

    /// Returns whether a [#load] of these rows is still running.
    boolean isLoading(WantedRows wanted);

    /// Returns whether this node's rate limit for copying groups allows another page.
    boolean mayCopy();

    /// Returns whether that limit also applies to a replica that has fallen behind or lost its rows.
    default boolean limitsRepairs() {
        return false;
    }

    /// Counts a page against that rate limit. It is called only while the limit applies.
    void recordCopiedBytes(long bytes);
}
