package io.murmur.leaderless.replica.model;

import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Like [PurgeModel], a model of one key at three replicas. Here the first replica loses its data once and
/// continues with a new incarnation. It restarts empty or with its old rows, and its clock no longer covers its
/// own earlier events. Replicas vote on deletes, and on earlier events of the first replica that no replica
/// has. Votes, purges and messages come in any order, and messages arrive repeatedly or never.
///
/// Restoring the lost data from both other replicas is a single step.
final class LossModel {

    static final int REPLICAS = 3;

    /// The state of one replica.
    ///
    /// @param isWhole whether it has all its data, or has restored what it lost
    record Replica(StoredObject object, PartitionClock clock, boolean isWhole) {}

    /// A message that was sent before or after the loss.
    sealed interface Sent {
        record Frame(int to, StoredObject object, List<Dot> applied, boolean afterLoss) implements Sent {}

        record Voted(int by, StoredObject object, boolean afterLoss) implements Sent {}

        record HasNone(int by) implements Sent {}
    }

    /// @param acknowledged events that two replicas held at the same time
    /// @param late events that reached a replica after it had reported that it has none of them
    /// @param purgedContext covers all events that were known when the key was purged at some replica
    record State(
            List<Replica> replicas,
            Set<Sent> sent,
            int writes,
            boolean isLost,
            Set<Dot> acknowledged,
            Set<Dot> late,
            VersionVector purgedContext) {

        /// Returns the violated guarantee, or an empty string if there is none.
        String flaw() {
            for (Replica replica : replicas) {
                for (Sibling sibling : replica.object().siblings()) {
                    if (sibling.isValue() && purgedContext.covers(sibling.dot())) {
                        return "it was purged, and is back";
                    }
                    if (!late.contains(sibling.dot()) && replicas.stream().anyMatch(other -> misses(other, sibling))) {
                        return "somebody holds what another takes for gone";
                    }
                }
            }
            boolean areKnown = acknowledged.stream()
                    .allMatch(dot -> purgedContext.covers(dot)
                            || replicas.stream()
                                    .anyMatch(replica ->
                                            replica.object().context().covers(dot)));
            return areKnown ? "" : "what was acknowledged is nowhere";
        }

        private boolean misses(Replica replica, Sibling sibling) {
            Dot dot = sibling.dot();
            return sibling.isValue()
                    && replica.isWhole()
                    && replica.clock().covers(dot)
                    && !replica.object().context().covers(dot);
        }
    }

    /// Limits on the number of steps, which keep the model finite.
    ///
    /// @param counter of the event of the first replica that may be declared void
    record Bounds(int writes, long counter, boolean purges) {}

    private final Bounds bounds;
    private final Safeguards safeguards;
    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    LossModel(Bounds bounds, Safeguards safeguards) {
        this.bounds = bounds;
        this.safeguards = safeguards;
    }

    static State begin() {
        Replica empty = new Replica(StoredObject.ABSENT, new PartitionClock(), true);
        return new State(List.of(empty, empty, empty), Set.of(), 0, false, Set.of(), Set.of(), VersionVector.EMPTY);
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            Replica replica = state.replicas().get(i);
            if (!replica.isWhole()) {
                next.add(restoreLost(state));
                continue;
            }
            // [PurgeModel] covers first writes at the other replicas.
            if (state.writes() < bounds.writes() && (state.writes() > 0 || i == 0)) {
                next.add(write(state, i, true));
                next.add(write(state, i, false));
            }
            if (bounds.purges() && PurgeRule.mayPurge(replica.object(), replica.clock(), 0)) {
                next.add(with(state, new Sent.Voted(i, replica.object(), state.isLost())));
            }
            voidStep(state, i, next);
        }
        if (!state.isLost() && state.writes() > 0) {
            next.add(lose(state, StoredObject.ABSENT));
            next.add(lose(state, state.replicas().getFirst().object()));
        }
        for (Sent sent : state.sent()) {
            switch (sent) {
                case Sent.Frame frame -> takeFrame(state, frame, next);
                case Sent.Voted voted -> purge(state, voted, next);
                case Sent.HasNone _ -> {}
            }
        }
        return next;
    }

    /// The actor of a replica. The first replica has a new one after it lost its data.
    private static ActorId actor(int replica, boolean isLost) {
        return new ActorId(new NodeId(replica + 1L), replica == 0 && isLost ? 2 : 1);
    }

    private State write(State state, int by, boolean deletes) {
        Replica replica = state.replicas().get(by);
        ActorId actor = actor(by, state.isLost());
        Dot dot = new Dot(actor, replica.clock().appliedOf(actor).max() + 1);
        int number = state.writes() + 1;
        var written = new Sibling(dot, number, new OperationId(1, number), deletes ? null : Value.of("v" + number));
        StoredObject object = merge.write(replica.object(), replica.object().past(), written);
        List<Dot> applied = new ArrayList<>(List.of(dot));
        replica.object().siblings().forEach(sibling -> applied.add(sibling.dot()));
        State changed = with(state, by, applied(replica, object, applied));
        for (int to = 0; to < REPLICAS; to++) {
            var frame = new Sent.Frame(to, object, List.copyOf(applied), state.isLost());
            changed = to == by ? changed : with(changed, frame);
        }
        return new State(
                changed.replicas(),
                changed.sent(),
                number,
                changed.isLost(),
                changed.acknowledged(),
                changed.late(),
                changed.purgedContext());
    }

    private static Replica applied(Replica replica, StoredObject object, List<Dot> dots) {
        PartitionClock clock = replica.clock().copy();
        dots.forEach(clock::add);
        return new Replica(object, clock, replica.isWhole());
    }

    private static State lose(State state, StoredObject left) {
        PartitionClock clock =
                left.isKnown() ? state.replicas().getFirst().clock().copy() : new PartitionClock();
        clock.removeOtherIncarnationsOf(actor(0, true));
        State changed = with(state, 0, new Replica(left, clock, false));
        return new State(
                changed.replicas(),
                changed.sent(),
                changed.writes(),
                true,
                changed.acknowledged(),
                changed.late(),
                changed.purgedContext());
    }

    /// Siblings that both other replicas have seen and no longer hold are dropped, as in
    /// [io.murmur.leaderless.antientropy.Rebuild].
    private State restoreLost(State state) {
        Replica restored = state.replicas().getFirst();
        List<Replica> others = state.replicas().subList(1, REPLICAS);
        List<Sibling> kept = new ArrayList<>(restored.object().siblings());
        kept.removeIf(sibling -> others.stream()
                .allMatch(other -> other.clock().covers(sibling.dot())
                        && !other.object().context().covers(sibling.dot())));
        StoredObject object =
                kept.isEmpty() ? StoredObject.ABSENT : restored.object().withSiblings(kept);
        PartitionClock clock = restored.clock().copy();
        for (Replica other : others) {
            object = merge.merge(object, other.object());
            clock.addAll(other.clock());
        }
        return with(state, 0, new Replica(object, clock, true));
    }

    private Dot asked() {
        return new Dot(actor(0, false), bounds.counter());
    }

    private void voidStep(State state, int at, List<State> next) {
        Dot asked = asked();
        Replica replica = state.replicas().get(at);
        boolean hasEnded = at > 0 || state.isLost() || !safeguards.has(Safeguard.VOID_NEEDS_ENDED_WRITER);
        boolean isNowhere = !replica.object().holds(asked) || !safeguards.has(Safeguard.VOID_NEEDS_NO_COPIES);
        if (hasEnded
                && isNowhere
                && PurgeRule.hasNoEventsInRange(replica.clock(), asked.actor(), asked.counter(), asked.counter())) {
            next.add(with(state, new Sent.HasNone(at)));
        }
        long votes =
                state.sent().stream().filter(Sent.HasNone.class::isInstance).count();
        if (votes >= (safeguards.has(Safeguard.VOID_NEEDS_ALL) ? REPLICAS : REPLICAS - 1)) {
            next.add(with(state, at, applied(replica, replica.object(), List.of(asked))));
        }
    }

    /// Votes from before and after the loss are not counted together.
    private static void purge(State state, Sent.Voted vote, List<State> next) {
        boolean haveAllVoted = true;
        for (int by = 0; by < REPLICAS; by++) {
            haveAllVoted &= state.sent().contains(new Sent.Voted(by, vote.object(), vote.afterLoss()));
        }
        Replica replica = state.replicas().get(vote.by());
        if (haveAllVoted
                && replica.isWhole()
                && replica.object().equals(vote.object())
                && PurgeRule.mayPurge(replica.object(), replica.clock(), 0)) {
            State changed = with(state, vote.by(), new Replica(StoredObject.ABSENT, replica.clock(), true));
            next.add(new State(
                    changed.replicas(),
                    changed.sent(),
                    changed.writes(),
                    changed.isLost(),
                    changed.acknowledged(),
                    changed.late(),
                    state.purgedContext().merge(vote.object().context())));
        }
    }

    private void takeFrame(State state, Sent.Frame frame, List<State> next) {
        Replica replica = state.replicas().get(frame.to());
        boolean isForAnother = frame.to() == 0 && frame.afterLoss() != state.isLost();
        List<Sibling> seen = PurgeRule.seenBefore(replica.object(), frame.object(), replica.clock());
        if (isForAnother || !replica.isWhole() || !seen.stream().allMatch(Sibling::isDelete)) {
            return;
        }
        List<Dot> dots = new ArrayList<>(PurgeRule.appliedWithout(seen, frame.applied()));
        frame.object().siblings().forEach(sibling -> dots.add(sibling.dot()));
        StoredObject after = merge.merge(replica.object(), PurgeRule.without(seen, frame.object()));
        State changed = with(state, frame.to(), applied(replica, after, dots));
        Set<Dot> acknowledged = new LinkedHashSet<>(state.acknowledged());
        Set<Dot> late = new LinkedHashSet<>(state.late());
        for (Sibling sibling : frame.object().siblings()) {
            Dot dot = sibling.dot();
            boolean isElsewhere = state.replicas().stream()
                    .anyMatch(other ->
                            !other.equals(replica) && other.object().context().covers(dot));
            if (isElsewhere && after.holds(dot)) {
                acknowledged.add(dot);
            }
            if (state.sent().contains(new Sent.HasNone(frame.to())) && dot.equals(asked())) {
                late.add(dot);
            }
        }
        next.add(new State(
                changed.replicas(),
                changed.sent(),
                changed.writes(),
                changed.isLost(),
                acknowledged,
                late,
                changed.purgedContext()));
    }

    private static State with(State state, int at, Replica replica) {
        List<Replica> replicas = new ArrayList<>(state.replicas());
        replicas.set(at, replica);
        return new State(
                List.copyOf(replicas),
                state.sent(),
                state.writes(),
                state.isLost(),
                state.acknowledged(),
                state.late(),
                state.purgedContext());
    }

    private static State with(State state, Sent sent) {
        if (state.sent().contains(sent)) {
            return state;
        }
        Set<Sent> all = new LinkedHashSet<>(state.sent());
        all.add(sent);
        return new State(
                state.replicas(),
                all,
                state.writes(),
                state.isLost(),
                state.acknowledged(),
                state.late(),
                state.purgedContext());
    }
}
