package io.murmur.machine.trace;

import java.util.Locale;

/// The stages in which an operation spends time. Their names appear in command replies, see [#text].
public enum Stage {
    /// In the Redis server, waiting for earlier commands of the same connection.
    DOOR_LINE(TimeKind.WAITING),
    /// In the Redis server: reading the command, or creating the reply.
    DOOR(TimeKind.PROCESSING),
    /// In the Redis server, waiting for the connection's thread after the outcome has arrived.
    DOOR_RETURN(TimeKind.WAITING),
    /// In the queue of the coordinator, or on the way to a leader within the client's node.
    COORDINATOR_QUEUE(TimeKind.WAITING),
    /// At the coordinator, while it handles the batch that contains the operation or a reply to it.
    COORDINATOR(TimeKind.PROCESSING),
    /// On the way to another node and back.
    LINK(TimeKind.NETWORK),
    /// In the queue of a replica, until the write of its batch to the disk begins.
    REPLICA_QUEUE(TimeKind.WAITING),
    /// At a replica, which reads, decides, writes and syncs.
    REPLICA(TimeKind.PROCESSING),
    /// At the node to which the operation was forwarded: all waiting time, unless its spans are known.
    OWNER_QUEUE(TimeKind.WAITING),
    /// At the node to which the operation was forwarded: all processing time, unless its spans are known.
    OWNER(TimeKind.PROCESSING),
    /// At the leader of a `raft` partition, until a majority of replicas has the command's changes on disk, or has
    /// confirmed the leadership.
    MAJORITY(TimeKind.NETWORK),
    /// Waiting for nodes that did not reply, until a timeout.
    SILENCE(TimeKind.WAITING),
    /// A read-only round of Paxos, or of a transaction across groups.
    READ(TimeKind.NETWORK),
    /// A round in which a transaction locks the keys that its coordinator has to read.
    LOCK(TimeKind.NETWORK),
    /// The first round of a transaction or of Paxos, until the votes or promises are on enough disks.
    PREPARE(TimeKind.NETWORK),
    /// Waiting until the decision of a transaction is on the coordinator's disk, or on the disks of a majority.
    DECIDE(TimeKind.NETWORK),
    /// The round in which the participants apply a transaction. Only `KV.DELAYS` waits for it.
    COMMIT(TimeKind.NETWORK),
    /// The second round of Paxos, until a majority has the value on disk.
    ACCEPT(TimeKind.NETWORK);

    private final TimeKind timeKind;

    Stage(TimeKind timeKind) {
        this.timeKind = timeKind;
    }

    public TimeKind timeKind() {
        return timeKind;
    }

    /// Returns the name that command replies use.
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
