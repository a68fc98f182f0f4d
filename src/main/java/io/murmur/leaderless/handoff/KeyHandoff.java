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
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Delivers one key from this node to the replicas of its partition, as part of a [HandoffRound].
///
/// It loads the local object and pushes it to all participating replicas. If enough of them store it, and the round
/// releases keys, it then removes the key from this node.
///
/// A replica rejects the object if it has seen one of its events purged. In that case this class asks all replicas
/// for their state of the key, removes the local siblings that enough replicas know to be purged, and starts again.
final class KeyHandoff {

    /// The maximum number of pushes: one with the original object, one without the purged siblings, and one for
    /// changes in the meantime.
    private static final int ATTEMPTS_MAX = 3;

    /// The time that each MiB of the object adds to a timeout.
    private static final long MILLIS_PER_MIB = 1_000;

    private enum Phase {
        LOADING,
        PUSHING,
        CHECKING_PURGE,
        REMOVING_PURGED,
        RELEASING,
        DONE
    }

    private final Plan plan;
    private final Key key;
    private final List<NodeId> replicas;
    private final Correlations correlations;
    /// For each local sibling, the number of replicas that know it to be purged.
    private final TreeMap<Dot, Integer> purgeReports = new TreeMap<>();
    private StoredObject object = StoredObject.ABSENT;
    private Phase phase = Phase.LOADING;
    /// The replies to the request of the current phase.
    private Poll poll;
    /// The replies to the most recent push.
    private Poll pushPoll;
    private boolean wasRejectedAsPurged;
    private long correlation;
    private int attempts;
    private boolean isUnread;
    private boolean awaitsHead;
    private boolean released;
    /// The listed digest of a row that is being [dropped][#drop], and otherwise null.
    private @Nullable Long droppedDigest;

    /// The parameters that all keys of a round share.
    ///
    /// @param writer the first writer of this node's incarnation
    /// @param quorum the number of replicas that must hold a key before it is released
    /// @param replicas the number of replicas, N
    /// @param releases whether keys are released after they are pushed
    /// @param accounted for each writer of this node, the counter up to which the replicas know that they lack no
    ///     event
    record Plan(
            ActorId writer,
            HandoffSettings settings,
            int partition,
            long epoch,
            int quorum,
            int replicas,
            boolean releases,
            VersionVector accounted) {

        NodeId self() {
            return writer.node();
        }
    }

    /// @param replicas the replicas that take part in the round
    KeyHandoff(Plan plan, Key key, Collection<NodeId> replicas, Correlations correlations) {
        this.plan = plan;
        this.key = key;
        this.replicas = List.copyOf(replicas);
        this.correlations = correlations;
        this.poll = newPoll(replicas);
        this.pushPoll = poll;
    }

    private Poll newPoll(Collection<NodeId> nodes) {
        long transferMillis = (object.encodedBytesMin() >> 20) * MILLIS_PER_MIB;
        return new Poll(
                List.copyOf(nodes),
                plan.quorum(),
                RetryPolicy.fixedInterval(plan.settings().requestTimeoutMillis() + transferMillis, 1));
    }

    void begin(Now now, Outputs<?> out) {
        attempts++;
        startPhase(Phase.LOADING, newShowKeyRequest(), List.of(plan.self()), now, out);
    }

    /// Removes a key whose events the replicas already have. A row can also hold deleted sums, which no event carries
    /// (`rows/ElementRows`). Such a row is pushed first.
    void drop(long digest, Now now, Outputs<?> out) {
        if (key.isElementRow() && plan.settings().safeguards().has(Safeguard.HAND_OVER_DELETED_SUMS)) {
            droppedDigest = digest;
            begin(now, out);
        } else {
            release(digest, now, out);
        }
    }

    private void startPhase(Phase nextPhase, Message request, List<NodeId> nodes, Now now, Outputs<?> out) {
        phase = nextPhase;
        poll = newPoll(nodes);
        poll.send(request, now, out);
    }

    private SyncRequest newShowKeyRequest() {
        correlation = correlations.next();
        return new SyncRequest.ShowKey(correlation, plan.partition(), key);
    }

    private Routing newRouting() {
        correlation = correlations.next();
        return new Routing(correlation, plan.partition(), plan.epoch());
    }

    /// Returns whether a reply with this correlation id belongs to the pending request.
    boolean isWaitingFor(long replyCorrelation) {
        return phase != Phase.DONE && replyCorrelation == correlation;
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        if (reply instanceof SyncReply.Arriving) {
            poll.postponeRetry(now);
            return;
        }
        boolean isLocal = from.equals(plan.self());
        SyncReply.KeyShown shown = reply instanceof SyncReply.KeyShown loadedValue ? loadedValue : null;
        if (phase == Phase.LOADING && isLocal) {
            onLoaded(shown == null ? null : shown.object(), now, out);
        } else if (phase == Phase.CHECKING_PURGE && poll.agree(from)) {
            if (shown != null && shown.object() != null) {
                PurgeRule.seenBefore(shown.object(), object, shown.clock().clock())
                        .forEach(sibling -> purgeReports.merge(sibling.dot(), 1, Integer::sum));
            }
            removePurgedIfAnswered(now, out);
        }
    }

    private void onLoaded(@Nullable StoredObject loadedValue, Now now, Outputs<?> out) {
        if (droppedDigest != null
                && (loadedValue == null || loadedValue.superseded().entries().isEmpty())) {
            release(droppedDigest, now, out);
            return;
        } else if (loadedValue == null) {
            abort();
            return;
        }
        object = loadedValue;
        if (!object.isKnown()) {
            // The key no longer exists on this node, so there is nothing to deliver.
            phase = Phase.DONE;
        } else if (plan.releases() && !plan.settings().safeguards().has(Safeguard.RELEASE_AFTER_HANDOFF)) {
            release(ObjectDigest.contentOf(object), now, out);
        } else {
            push(now, out);
        }
    }

    /// Ends the handoff of the key, because the local object cannot be read or the local lane has not replied.
    private void abort() {
        isUnread = true;
        phase = Phase.DONE;
    }

    private void push(Now now, Outputs<?> out) {
        wasRejectedAsPurged = false;
        startPhase(Phase.PUSHING, new ReplicaRequest.Merge(newRouting(), key, object, List.of()), replicas, now, out);
        pushPoll = poll;
    }

    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<?> out) {
        if (phase == Phase.PUSHING) {
            if (reply instanceof ReplicaReply.Stored) {
                poll.agree(from);
            } else {
                poll.decline(from);
                // The head of this row may come later in the round, so the replica must stay in it.
                awaitsHead |= reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.BEHIND;
                wasRejectedAsPurged |=
                        reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.SEEN_BEFORE;
            }
            advanceIfPushed(now, out);
        } else if (phase == Phase.REMOVING_PURGED && from.equals(plan.self())) {
            begin(now, out);
        } else if (phase == Phase.RELEASING && from.equals(plan.self())) {
            released = reply instanceof ReplicaReply.Stored;
            phase = Phase.DONE;
        }
    }

    private void advanceIfPushed(Now now, Outputs<?> out) {
        if (!poll.isOver()) {
            return;
        }
        if (wasRejectedAsPurged && attempts < ATTEMPTS_MAX) {
            purgeReports.clear();
            startPhase(Phase.CHECKING_PURGE, newShowKeyRequest(), replicas, now, out);
        } else if (poll.hasQuorum() && (droppedDigest != null || (plan.releases() && isAccountedFor()))) {
            release(ObjectDigest.contentOf(object), now, out);
        } else {
            phase = Phase.DONE;
        }
    }

    /// Returns whether the replicas have accounted for all of this node's events in the object. A key with an event
    /// that was created after the round began has to wait for the next round.
    private boolean isAccountedFor() {
        VersionVector context = object.context();
        return IntStream.range(0, context.size())
                .filter(i -> context.actorAt(i).hasSameIncarnationAs(plan.writer()))
                .allMatch(i -> context.counterAt(i) <= plan.accounted().counterOf(context.actorAt(i)));
    }

    /// Removes the key from this node, unless the digest of its object has changed in the meantime.
    private void release(long digest, Now now, Outputs<?> out) {
        var release = new ReplicaRequest.Release(newRouting(), key, digest);
        startPhase(Phase.RELEASING, release, List.of(plan.self()), now, out);
    }

    /// Once all replicas have replied, removes the siblings that N - W + 1 of them know to be purged. Every
    /// acknowledged write was on at least one of these replicas, so a lost row cannot explain why all of them lack
    /// the event.
    private void removePurgedIfAnswered(Now now, Outputs<?> out) {
        if (!poll.isOver()) {
            return;
        }
        int requiredReports = Quorums.intersecting(
                plan.replicas(),
                Math.min(plan.replicas(), plan.settings().namespaces().current().holdersOf(key)));
        List<Dot> purgedDots = new ArrayList<>(purgeReports.keySet());
        purgedDots.removeIf(dot -> purgeReports.getOrDefault(dot, 0) < requiredReports);
        if (purgedDots.isEmpty()) {
            phase = Phase.DONE;
        } else {
            startPhase(
                    Phase.REMOVING_PURGED,
                    new ReplicaRequest.RemovePurged(newRouting(), key, purgedDots),
                    List.of(plan.self()),
                    now,
                    out);
        }
    }

    void tick(Now now, Outputs<?> out) {
        poll.tick(now);
        if (!poll.isOver()) {
            return;
        }
        switch (phase) {
            case PUSHING -> advanceIfPushed(now, out);
            case CHECKING_PURGE -> removePurgedIfAnswered(now, out);
            case LOADING, REMOVING_PURGED, RELEASING -> abort();
            case DONE -> {}
        }
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Returns whether the local object could not be read, or is a row that must wait for its head.
    boolean isUnread() {
        return isUnread || awaitsHead;
    }

    boolean isReleased() {
        return released;
    }

    /// Returns the participating replicas that have not stored the key.
    List<NodeId> replicasWithoutKey() {
        return object.isKnown() && !released && !awaitsHead
                ? replicas.stream()
                        .filter(replica -> !pushPoll.hasAgreed(replica))
                        .toList()
                : List.of();
    }
}
