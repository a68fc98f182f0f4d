package io.murmur.machine.trace;

import java.util.Locale;

/// Where an operation spends time.
public enum Stage {
    /// In the Redis server, waiting for earlier commands of its connection.
    DOOR_LINE(TimeKind.WAITING),
    /// In the Redis server: reading the command, or creating the reply.
    DOOR(TimeKind.PROCESSING),
    /// In the Redis server, after the outcome has arrived: the connection's thread is busy.
    DOOR_RETURN(TimeKind.WAITING),
    /// In the queue of the coordinator, or on the way to a leader within the node of the client.
    COORDINATOR_QUEUE(TimeKind.WAITING),
    /// At the coordinator, which handles the batch with the operation or an answer to it.
    COORDINATOR(TimeKind.PROCESSING),
    /// On the way to another node and back.
    LINK(TimeKind.NETWORK),
    /// In the queue of a replica, and until the write of its batch to the disk begins.
    REPLICA_QUEUE(TimeKind.WAITING),
    /// At a replica, which reads, decides, writes and syncs.
    REPLICA(TimeKind.PROCESSING),
    /// At the node to which the operation was forwarded: all waiting time, unless its spans are known.
    OWNER_QUEUE(TimeKind.WAITING),
    /// At the node to which the operation was forwarded: all processing time, unless its spans are known.
    OWNER(TimeKind.PROCESSING),
    /// At the leader of a `raft` partition, until a majority of its replicas has on disk what a command changed, or
    /// has confirmed that it still leads.
    MAJORITY(TimeKind.NETWORK),
    /// Waiting for nodes that did not answer, until a timeout.
    SILENCE(TimeKind.WAITING),
    /// A round that reads without changing anything: of Paxos, or of a transaction across groups.
    READ(TimeKind.NETWORK),
    /// A round in which a transaction locks the keys that its coordinator has to read.
    LOCK(TimeKind.NETWORK),
    /// The first round of a transaction or of Paxos, until the votes or promises are on enough disks.
    PREPARE(TimeKind.NETWORK),
    /// Until the decision of a transaction is on the coordinator's disk, or on those of a majority.
    DECIDE(TimeKind.NETWORK),
    /// The round in which the participants apply a transaction. Only `KV.DELAYS` waits for it.
    COMMIT(TimeKind.NETWORK),
    /// The second round of Paxos, until a majority has the value on disk.
    ACCEPT(TimeKind.NETWORK);

    private final TimeKind part;

    Stage(TimeKind part) {
        this.part = part;
    }

    public TimeKind part() {
        return part;
    }

    /// The name in commands.
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
