package io.murmur.leaderless.handoff;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One key on its way home.
///
/// Loading what is kept here -> Pushing it to all replicas that take part -> Done, or Releasing it here first if enough
/// of them hold it. Pushing -> Doubting: one of them has seen something of it go, and refuses it; they are asked what
/// they hold -> Weeding here what enough of them have seen go -> Loading, once more.
final class KeyHandoff {

    /// Once as it is, once without what others have seen go, and once more for what came meanwhile.
    private static final int ATTEMPTS_MAX = 3;

    private enum Phase {
        LOADING,
        PUSHING,
        DOUBTING,
        WEEDING,
        RELEASING,
        DONE
    }

    private final Plan plan;
    private final Key key;
    private final List<NodeId> replicas;
    private final Correlations correlations;
    private final TreeMap<Dot, Integer> denials = new TreeMap<>();
    private StoredObject object = StoredObject.ABSENT;
    private Phase phase = Phase.LOADING;
    /// Of this phase.
    private Poll poll;
    /// Who was sent the object last.
    private Poll pushed;
    private boolean doubted;
    private long correlation;
    private int attempts;
    private boolean unread;
    private boolean released;

    /// What all keys of a partition have in common.
    ///
    /// @param writer this node, as it names events now
    /// @param quorum of replicas that have to hold a key before it is released
    /// @param replicas N
    /// @param releases whether keys are released, and not only pushed
    /// @param ceiling the last of this node's own events that replicas know to be all accounted for
    record Plan(
            ActorId writer,
            HandoffSettings settings,
            int partition,
            long epoch,
            int quorum,
            int replicas,
            boolean releases,
            long ceiling) {

        NodeId self() {
            return writer.node();
        }
    }

    /// @param replicas that take part
    KeyHandoff(Plan plan, Key key, Collection<NodeId> replicas, Correlations correlations) {
        this.plan = plan;
        this.key = key;
        this.replicas = List.copyOf(replicas);
        this.correlations = correlations;
        this.poll = pollOf(replicas);
        this.pushed = poll;
    }

    private Poll pollOf(Collection<NodeId> nodes) {
        return new Poll(
                List.copyOf(nodes),
                plan.quorum(),
                Patience.steady(plan.settings().answerMillis(), 1));
    }

    void begin(Now now, Outputs<?> out) {
        attempts++;
        ask(Phase.LOADING, showKey(), List.of(plan.self()), now, out);
    }

    private void ask(Phase next, Message question, List<NodeId> nodes, Now now, Outputs<?> out) {
        phase = next;
        poll = pollOf(nodes);
        poll.ask(question, now, out);
    }

    private SyncRequest showKey() {
        correlation = correlations.next();
        return new SyncRequest.ShowKey(correlation, plan.partition(), key);
    }

    private Routing routing() {
        correlation = correlations.next();
        return new Routing(correlation, plan.partition(), plan.epoch());
    }

    /// Whether a reply with this correlation is for it.
    boolean isAsked(long about) {
        return phase != Phase.DONE && about == correlation;
    }

    void on(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        boolean isHere = from.equals(plan.self());
        SyncReply.KeyShown shown = reply instanceof SyncReply.KeyShown held ? held : null;
        if (phase == Phase.LOADING && isHere) {
            loaded(shown == null ? null : shown.object(), now, out);
        } else if (phase == Phase.DOUBTING && poll.agree(from)) {
            if (shown != null && shown.object() != null) {
                PurgeRule.seenBefore(shown.object(), object, shown.clock().clock())
                        .forEach(sibling -> denials.merge(sibling.dot(), 1, Integer::sum));
            }
            weedIfHeard(now, out);
        }
    }

    private void loaded(@Nullable StoredObject held, Now now, Outputs<?> out) {
        if (held == null) {
            giveUp();
            return;
        }
        object = held;
        if (!object.isKnown()) {
            phase = Phase.DONE;
        } else if (plan.releases() && !plan.settings().safeguards().has(Safeguard.RELEASE_WHAT_IS_HOME)) {
            release(ObjectDigest.contentOf(object), now, out);
        } else {
            push(now, out);
        }
    }

    /// It cannot be read, or this node does not answer itself.
    private void giveUp() {
        unread = true;
        phase = Phase.DONE;
    }

    private void push(Now now, Outputs<?> out) {
        doubted = false;
        ask(Phase.PUSHING, new ReplicaRequest.Merge(routing(), key, object, List.of()), replicas, now, out);
        pushed = poll;
    }

    void on(NodeId from, ReplicaReply reply, Now now, Outputs<?> out) {
        if (phase == Phase.PUSHING) {
            if (reply instanceof ReplicaReply.Stored) {
                poll.agree(from);
            } else {
                poll.decline(from);
                doubted |= reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.SEEN_BEFORE;
            }
            goOnIfPushed(now, out);
        } else if (phase == Phase.WEEDING && from.equals(plan.self())) {
            begin(now, out);
        } else if (phase == Phase.RELEASING && from.equals(plan.self())) {
            released = reply instanceof ReplicaReply.Stored;
            phase = Phase.DONE;
        }
    }

    private void goOnIfPushed(Now now, Outputs<?> out) {
        if (!poll.isOver()) {
            return;
        }
        if (doubted && attempts < ATTEMPTS_MAX) {
            denials.clear();
            ask(Phase.DOUBTING, showKey(), replicas, now, out);
        } else if (plan.releases() && poll.isEnough() && isAccountedFor()) {
            release(ObjectDigest.contentOf(object), now, out);
        } else {
            phase = Phase.DONE;
        }
    }

    /// What was named since the round began waits for the next one.
    private boolean isAccountedFor() {
        return object.context().counterOf(plan.writer()) <= plan.ceiling();
    }

    /// Drops the key here, unless its object has another digest by now.
    void release(long digest, Now now, Outputs<?> out) {
        var release = new ReplicaRequest.Release(routing(), key, digest);
        ask(Phase.RELEASING, release, List.of(plan.self()), now, out);
    }

    /// Of N - W + 1 replicas one held every write that was acknowledged, unless it has seen it go: where so many have,
    /// a lost row is no explanation.
    private void weedIfHeard(Now now, Outputs<?> out) {
        if (!poll.isOver()) {
            return;
        }
        int needed = Quorums.meeting(
                plan.replicas(),
                Math.min(plan.replicas(), plan.settings().namespaces().of(key).writeQuorum()));
        List<Dot> gone = new ArrayList<>(denials.keySet());
        gone.removeIf(dot -> denials.getOrDefault(dot, 0) < needed);
        if (gone.isEmpty()) {
            phase = Phase.DONE;
        } else {
            ask(Phase.WEEDING, new ReplicaRequest.RemovePurged(routing(), key, gone), List.of(plan.self()), now, out);
        }
    }

    void tick(Now now, Outputs<?> out) {
        poll.tick(now);
        if (!poll.isOver()) {
            return;
        }
        switch (phase) {
            case PUSHING -> goOnIfPushed(now, out);
            case DOUBTING -> weedIfHeard(now, out);
            case LOADING, WEEDING, RELEASING -> giveUp();
            case DONE -> {}
        }
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Whether what is kept here could not be read.
    boolean isUnread() {
        return unread;
    }

    boolean isReleased() {
        return released;
    }

    /// Replicas that took part, and do not hold it.
    List<NodeId> missing() {
        return object.isKnown() && !released
                ? replicas.stream()
                        .filter(replica -> !pushed.hasAgreed(replica))
                        .toList()
                : List.of();
    }
}
