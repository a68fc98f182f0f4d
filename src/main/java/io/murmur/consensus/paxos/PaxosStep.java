package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.function.Consumer;

/// What a [PaxosReplica] sees and does.
public interface PaxosStep extends PaxosMeter {

    Now now();

    /// The monotonic time, which goes on during a long command.
    long runningNanos();

    /// When the message that is being handled reached this node.
    long arrivedNanos();

    /// Whether a node was heard from lately.
    boolean isReachable(NodeId node);

    /// Sends a message, also to this node itself.
    void send(NodeId to, Message message);

    /// Sends a message to all nodes.
    void announce(Message message);

    /// This replica has stored another value of a key. See [io.murmur.engine.keyspace.Surroundings#changed].
    default void changed(Key key, long writer) {}

    /// Adds a record to the log.
    void write(Consumer<BytesWriter> record);

    /// Whether another register may be written before the log is synced.
    boolean hasRoom();

    /// Has rows read from the disk. [PaxosReplica#loaded] says when they are there.
    void load(WantedRows wanted);

    /// False if [#load] has ended for these rows.
    boolean isLoading(WantedRows wanted);

    /// Whether the rate at which this node copies groups allows another page.
    boolean mayCopy();

    /// A page of this size has arrived for a replica that moves to this node.
    void copied(long bytes);
}
