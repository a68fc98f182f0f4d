package io.murmur.consensus.audit;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskDigests;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.AskLogEnd;
import io.murmur.consensus.group.message.GroupMessage.AuditMessage;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One request of an audit to several replicas. It is resent until all replicas have replied or the retries are used
/// up. Mutable.
///
/// In a Raft group, a reply counts only if the replica follows a leader that also replies. Without a leader, the
/// replicas may not know yet that the last acknowledged writes are committed.
final class AuditRequest {

    /// The retry schedule, which lasts several seconds in total. This leaves time for an election, or for a follower
    /// that learns the commit index late.
    private static final RetryPolicy RETRY_SCHEDULE = new RetryPolicy(200, 1_000, 7);

    private final long requestId;
    private final AuditMessage message;
    private final long minApplied;
    private final boolean hasLog;
    private final Set<NodeId> responsive;
    private final Poll poll;
    private final SortedMap<NodeId, ToAuditor> answers = new TreeMap<>();
    private final SortedMap<NodeId, ReplicaStatus> statuses = new TreeMap<>();
    /// Whether a replica has been told to look for a leader since the request was last sent.
    private boolean hasRequestedLeader;

    /// Creates a request that has not been sent yet.
    ///
    /// @param requestId the request id in `message`
    /// @param minApplied the log index that a replica must have applied for its reply to count
    /// @param hasLog true for Raft, and false for Paxos, which has no leader to wait for
    /// @param responsive the replicas that have replied so far, or that may still reply
    AuditRequest(
            long requestId,
            AuditMessage message,
            long minApplied,
            boolean hasLog,
            Collection<NodeId> replicas,
            Set<NodeId> responsive) {
        this.hasLog = hasLog;
        this.responsive = responsive;
        this.requestId = requestId;
        this.message = message;
        this.minApplied = minApplied;
        this.poll = new Poll(List.copyOf(replicas), replicas.size(), RETRY_SCHEDULE);
    }

    void send(Now now, Outputs<?> out) {
        poll.send(message, now, out);
    }

    void onReply(NodeId from, ToAuditor answer, Outputs<?> out) {
        if (answer.requestId() != requestId || !poll.includes(from) || !isExpectedReply(answer)) {
            return;
        }
        ReplicaStatus status = answer.status();
        statuses.put(from, status);
        if (status.condition() != Condition.WHOLE) {
            // This replica lacks rows and cannot be compared. Stop waiting for it, but do not keep its reply.
            poll.agree(from);
        } else if (!hasLeader(status)) {
            if (!hasRequestedLeader) {
                // Tell only one replica. If all of them campaigned at once, none would win.
                hasRequestedLeader = true;
                out.send(from, new GroupMessage.AskLeader());
            }
        } else if (status.applied() >= minApplied && poll.agree(from)) {
            answers.put(from, answer);
        }
    }

    private boolean hasLeader(ReplicaStatus status) {
        return !hasLog || (status.leader() != null && responsive.contains(status.leader()));
    }

    /// Returns whether a reply has the type and size that this request expects.
    private boolean isExpectedReply(ToAuditor answer) {
        return switch (message) {
            case AskDigests _ -> answer instanceof Digests;
            case AskLogEnd _ -> answer instanceof LogEnd;
            case AskHeld(_, var keys, _) ->
                // A reply may cover only the first of the requested keys. A healthy replica returns at least one row.
                answer instanceof Held held
                        && held.rows().size() <= keys.size()
                        && (keys.isEmpty()
                                || !held.rows().isEmpty()
                                || held.status().condition() != Condition.WHOLE);
            case ToAuditor _ -> false;
        };
    }

    void tick(Now now, Outputs<?> out) {
        if (poll.tick(now)) {
            hasRequestedLeader = false;
            poll.send(message, now, out);
        }
    }

    boolean isOver() {
        return poll.isOver();
    }

    /// Returns the replies of the replicas that have all their rows and have applied the required log index.
    SortedMap<NodeId, ToAuditor> answers() {
        return answers;
    }

    /// Returns the leader as far as the replicas know it, or null if none of them knows one.
    @Nullable
    NodeId leader() {
        NodeId leader = null;
        for (var entry : statuses.entrySet()) {
            NodeId reportedLeader = entry.getValue().leader();
            // Prefer a replica that names itself as the leader.
            leader = leader == null || entry.getKey().equals(reportedLeader) ? reportedLeader : leader;
        }
        return leader;
    }

    /// Returns the state of a replica, according to its last reply.
    ComparedReplicas.Replica stateOf(NodeId replica) {
        ReplicaStatus status = statuses.get(replica);
        if (status == null) {
            return new ComparedReplicas.Replica(ComparedReplicas.State.SILENT, 0);
        }
        ComparedReplicas.State state = switch (status.condition()) {
            case WHOLE ->
                answers.containsKey(replica)
                        ? ComparedReplicas.State.COMPARED
                        : hasLeader(status) ? ComparedReplicas.State.BEHIND : ComparedReplicas.State.WITHOUT_LEADER;
            case FETCHING -> ComparedReplicas.State.FETCHING;
            case UNREADABLE -> ComparedReplicas.State.UNREADABLE;
        };
        return new ComparedReplicas.Replica(state, status.applied());
    }
}
