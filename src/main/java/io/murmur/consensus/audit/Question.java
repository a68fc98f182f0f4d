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

/// One question to some replicas, which is asked again until all have answered or there is no hope. Mutable.
///
/// An answer counts when the replica follows a leader that answers, too. Else nobody may know yet that the last
/// writes are committed, of which clients were told.
final class Question {

    /// Some seconds in all: an election, or a follower that hears late what is committed, is no fault.
    private static final Patience PATIENCE = new Patience(200, 1_000, 7);

    private final long number;
    private final OfAudit message;
    private final long needed;
    private final boolean hasLog;
    private final Set<NodeId> heard;
    private final Poll poll;
    private final SortedMap<NodeId, ToAuditor> answers = new TreeMap<>();
    private final SortedMap<NodeId, Standing> standings = new TreeMap<>();
    /// Whether somebody looks for a leader since it was asked last.
    private boolean hasSought;

    /// @param number that of `message`
    /// @param needed the entry that a replica must have applied before its answer counts
    /// @param hasLog false for Paxos, which has no leader to wait for
    /// @param heard replicas that have answered so far, or may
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
                // One replica only: if all of them campaigned at once, none would win.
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

    /// Whether it is an answer to this kind of question.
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

    /// The answers of whole replicas that were far enough.
    SortedMap<NodeId, ToAuditor> answers() {
        return answers;
    }

    /// Who leads, as far as the replicas know; null if none knows it.
    @Nullable
    NodeId leader() {
        NodeId leader = null;
        for (var one : standings.entrySet()) {
            NodeId named = one.getValue().leader();
            // Nobody knows better than the leader.
            leader = leader == null || one.getKey().equals(named) ? named : leader;
        }
        return leader;
    }

    /// How a replica that was asked is, as far as it was heard.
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
