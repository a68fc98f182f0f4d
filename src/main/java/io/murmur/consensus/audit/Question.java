package io.murmur.consensus.audit;

import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupMessage.AskDigests;
import io.murmur.consensus.group.GroupMessage.AskHeld;
import io.murmur.consensus.group.GroupMessage.Condition;
import io.murmur.consensus.group.GroupMessage.Digests;
import io.murmur.consensus.group.GroupMessage.Held;
import io.murmur.consensus.group.GroupMessage.OfAudit;
import io.murmur.consensus.group.GroupMessage.Standing;
import io.murmur.consensus.group.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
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
final class Question {

    /// The retry schedule, which lasts several seconds in total. This leaves time for an election, or for a follower
    /// that learns the commit index late.
    private static final Patience PATIENCE = new Patience(200, 1_000, 7);

    private final long number;
    private final OfAudit message;
    private final long needed;
    private final boolean hasLog;
    private final Set<NodeId> heard;
    private final Poll poll;
    private final SortedMap<NodeId, ToAuditor> answers = new TreeMap<>();
    private final SortedMap<NodeId, Standing> standings = new TreeMap<>();
    /// Whether a replica has been told to look for a leader since the request was last sent.
    private boolean hasSought;

    /// Creates a request that has not been sent yet.
    ///
    /// @param number the request id in `message`
    /// @param needed the log index that a replica must have applied for its reply to count
    /// @param hasLog true for Raft, and false for Paxos, which has no leader to wait for
    /// @param heard the replicas that have replied so far, or that may still reply
    Question(
            long number, OfAudit message, long needed, boolean hasLog, Collection<NodeId> replicas, Set<NodeId> heard) {
        this.hasLog = hasLog;
        this.heard = heard;
        this.number = number;
        this.message = message;
        this.needed = needed;
        this.poll = new Poll(List.copyOf(replicas), replicas.size(), PATIENCE);
    }

    void ask(Now now, Outputs<?> out) {
        poll.ask(message, now, out);
    }

    void answered(NodeId from, ToAuditor answer, Outputs<?> out) {
        if (answer.question() != number || !poll.includes(from) || !fits(answer)) {
            return;
        }
        Standing standing = answer.standing();
        standings.put(from, standing);
        if (standing.condition() != Condition.WHOLE) {
            poll.agree(from);
        } else if (!isLed(standing)) {
            if (!hasSought) {
                // Tell only one replica. If all of them campaigned at once, none would win.
                hasSought = true;
                out.send(from, new GroupMessage.Seek());
            }
        } else if (standing.applied() >= needed && poll.agree(from)) {
            answers.put(from, answer);
        }
    }

    private boolean isLed(Standing standing) {
        return !hasLog || (standing.leader() != null && heard.contains(standing.leader()));
    }

    /// Returns whether a reply has the type and size that this request expects.
    private boolean fits(ToAuditor answer) {
        return switch (message) {
            case AskDigests _ -> answer instanceof Digests;
            case AskHeld(_, var keys) ->
                answer instanceof Held held
                        && held.rows().size() <= keys.size()
                        && (keys.isEmpty()
                                || !held.rows().isEmpty()
                                || held.standing().condition() != Condition.WHOLE);
            case ToAuditor _ -> false;
        };
    }

    void tick(Now now, Outputs<?> out) {
        if (poll.tick(now)) {
            hasSought = false;
            poll.ask(message, now, out);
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
        for (var one : standings.entrySet()) {
            NodeId named = one.getValue().leader();
            // Prefer a replica that names itself as the leader.
            leader = leader == null || one.getKey().equals(named) ? named : leader;
        }
        return leader;
    }

    /// Returns the state of a replica, according to its last reply.
    ComparedReplicas.Replica stateOf(NodeId replica) {
        Standing standing = standings.get(replica);
        if (standing == null) {
            return new ComparedReplicas.Replica(ComparedReplicas.State.SILENT, 0);
        }
        ComparedReplicas.State state = switch (standing.condition()) {
            case WHOLE ->
                answers.containsKey(replica)
                        ? ComparedReplicas.State.COMPARED
                        : isLed(standing) ? ComparedReplicas.State.BEHIND : ComparedReplicas.State.WITHOUT_LEADER;
            case FETCHING -> ComparedReplicas.State.FETCHING;
            case UNREADABLE -> ComparedReplicas.State.UNREADABLE;
        };
        return new ComparedReplicas.Replica(state, standing.applied());
    }
}
