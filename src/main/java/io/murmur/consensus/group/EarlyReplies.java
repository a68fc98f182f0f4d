package io.murmur.consensus.group;

import io.murmur.consensus.group.message.GroupMessage.EarlyReply;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import java.util.ArrayDeque;

/// Holds the [EarlyReply] messages at a follower until the follower has synced their entries, and then delivers them
/// to the caller on its own node. Not thread-safe.
///
/// The leader also sends its ordinary reply, so this class may drop an early reply at any time.
final class EarlyReplies {

    /// The most bytes of replies that wait here. More accumulate only if the follower has fallen behind.
    private static final long BYTES_MAX = 256 << 10;

    private static final long OVERHEAD_BYTES = 64;
    private static final long NANOS_PER_MICRO = 1_000;

    private record Waiting(NodeId leader, EarlyReply reply, long arrivedNanos, long bytes) {}

    private final RaftReplica raft;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    EarlyReplies(RaftReplica raft) {
        this.raft = raft;
    }

    void add(NodeId leader, EarlyReply reply, GroupStep step) {
        long size = OVERHEAD_BYTES + Replies.estimateBytes(reply.answered().reply());
        if (bytes + size <= BYTES_MAX) {
            waiting.add(new Waiting(leader, reply, step.arrivedNanos(), size));
            bytes += size;
        }
    }

    /// Delivers the replies whose entries both the leader and this follower have on disk. Drops those for which the
    /// two are no longer a majority, for example after a change of term.
    void deliverDue(GroupStep step) {
        while (!waiting.isEmpty()) {
            Waiting first = waiting.getFirst();
            if (raft.isVoter()
                    && raft.isMajorityWith(first.leader(), first.reply().witness())) {
                if (!raft.hasSyncedFrom(first.leader(), first.reply().index())) {
                    return;
                }
                // The wait for this node's disk is part of the wait for the majority, and not network time.
                long heldMicros = Math.max(0, step.runningNanos() - first.arrivedNanos()) / NANOS_PER_MICRO;
                step.deliverAs(first.leader(), first.reply().answered().delayedBy(heldMicros));
            }
            bytes -= waiting.removeFirst().bytes();
            Invariant.check(!waiting.isEmpty() || bytes == 0, "an empty queue must have no bytes");
        }
    }
}
