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

/// A model of one key at three replicas. Any replica can write or delete it. Messages arrive at any time,
/// repeatedly or never. There are exchanges, one lost row, and votes and purges in any order. Replicas decide
/// by the real rules, [PurgeRule] and [ObjectMerge].
///
/// A sent message never disappears, so it can arrive arbitrarily late.
final class PurgeModel {

    static final int REPLICAS = 3;

    /// Limits on the number of steps, which keep the model finite.
    record Bounds(int writes, int asks, boolean losesRow) {}

    /// The state of one replica: its object, its clock, and the number of its purges.
    record Replica(StoredObject object, PartitionClock clock, int epoch) {}

    sealed interface Sent {
        /// Replication of a write.
        record Frame(int to, StoredObject object, List<Dot> applied) implements Sent {}

        /// A request of an exchange.
        record Asked(int by, int of, int epoch) implements Sent {}

        /// The reply to that request.
        record Fetched(int to, StoredObject object, PartitionClock clock, int epoch) implements Sent {}

        record Voted(int by, StoredObject object) implements Sent {}
    }

    /// @param purgedContext covers all events that were known when the key was purged at some replica
    record State(
            List<Replica> replicas,
            Set<Sent> sent,
            int writes,
            int asks,
            boolean rowLost,
            VersionVector purgedContext) {

        /// Whether a replica holds a value that a purged delete had superseded.
        boolean hasResurrected() {
            return replicas.stream()
                    .flatMap(replica -> replica.object().siblings().stream())
                    .anyMatch(sibling -> !sibling.isDelete() && purgedContext.covers(sibling.dot()));
        }
    }

    private final Bounds bounds;
    private final boolean needsAll;
    private final boolean withoutGaps;
    private final boolean refuses;
    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    PurgeModel(Bounds bounds, Safeguards safeguards) {
        this.bounds = bounds;
        this.needsAll = safeguards.has(Safeguard.PURGE_NEEDS_ALL);
        this.withoutGaps = safeguards.has(Safeguard.PURGE_VOTE_WITHOUT_GAPS);
        this.refuses = safeguards.has(Safeguard.REFUSE_SEEN_BEFORE);
    }

    State begin() {
        Replica empty = new Replica(StoredObject.ABSENT, new PartitionClock(), 0);
        return new State(List.of(empty, empty, empty), Set.of(), 0, 0, false, VersionVector.EMPTY);
    }

    List<State> next(State state) {
        List<State> next = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            // The replicas are interchangeable, so the first write is always at the first one.
            if (state.writes() < bounds.writes() && (state.writes() > 0 || i == 0)) {
                next.add(write(state, i, true));
                next.add(write(state, i, false));
            }
            if (bounds.losesRow()
                    && !state.rowLost()
                    && state.replicas().get(i).object().isKnown()) {
                next.add(lose(state, i));
            }
            for (int peer = 0; peer < REPLICAS && state.asks() < bounds.asks(); peer++) {
                if (peer != i) {
                    next.add(ask(state, i, peer));
                }
            }
            vote(state, i, next);
        }
        for (Sent sent : state.sent()) {
            switch (sent) {
                case Sent.Frame(var to, var object, var applied) -> takeFrame(state, to, object, applied, next);
                case Sent.Asked(var by, var of, var epoch) -> {
                    Replica peer = state.replicas().get(of);
                    next.add(with(state, new Sent.Fetched(by, peer.object(), peer.clock(), epoch)));
                }
                case Sent.Fetched fetched -> takeFetched(state, fetched, next);
                case Sent.Voted(var by, var object) -> purge(state, by, object, next);
            }
        }
        return next;
    }

    private static ActorId actor(int replica) {
        return new ActorId(new NodeId(replica + 1L), 1);
    }

    private State write(State state, int by, boolean deletes) {
        Replica replica = state.replicas().get(by);
        Dot dot = new Dot(actor(by), replica.clock().appliedOf(actor(by)).max() + 1);
        int number = state.writes() + 1;
        var written = new Sibling(dot, number, new OperationId(1, number), deletes ? null : Value.of("v" + number));
        StoredObject object = merge.write(replica.object(), replica.object().past(), written);
        List<Dot> applied = new ArrayList<>(List.of(dot));
        replica.object().siblings().forEach(sibling -> applied.add(sibling.dot()));
        State changed = with(state, by, applied(replica, object, applied));
        for (int to = 0; to < REPLICAS; to++) {
            changed = to == by ? changed : with(changed, new Sent.Frame(to, object, List.copyOf(applied)));
        }
        return new State(
                changed.replicas(), changed.sent(), number, changed.asks(), changed.rowLost(), changed.purgedContext());
    }

    private static Replica applied(Replica replica, StoredObject object, List<Dot> dots) {
        PartitionClock clock = replica.clock().copy();
        dots.forEach(clock::add);
        return new Replica(object, clock, replica.epoch());
    }

    private static State lose(State state, int at) {
        Replica replica = state.replicas().get(at);
        State changed = with(state, at, new Replica(StoredObject.ABSENT, replica.clock(), replica.epoch()));
        return new State(
                changed.replicas(), changed.sent(), changed.writes(), changed.asks(), true, changed.purgedContext());
    }

    private static State ask(State state, int by, int of) {
        State changed =
                with(state, new Sent.Asked(by, of, state.replicas().get(by).epoch()));
        return new State(
                changed.replicas(),
                changed.sent(),
                changed.writes(),
                state.asks() + 1,
                changed.rowLost(),
                changed.purgedContext());
    }

    private void vote(State state, int by, List<State> next) {
        Replica replica = state.replicas().get(by);
        if (mayGo(replica)) {
            next.add(with(state, new Sent.Voted(by, replica.object())));
        }
    }

    private boolean mayGo(Replica replica) {
        return withoutGaps
                ? PurgeRule.mayPurge(replica.object(), replica.clock(), 0)
                : PurgeRule.isDeletedOrExpired(replica.object(), 0);
    }

    /// Any replica may be told to purge as soon as enough replicas have voted.
    private void purge(State state, int at, StoredObject object, List<State> next) {
        long votes = state.sent().stream()
                .filter(sent ->
                        sent instanceof Sent.Voted voted && voted.object().equals(object))
                .count();
        Replica replica = state.replicas().get(at);
        if (votes >= (needsAll ? REPLICAS : REPLICAS - 1) && replica.object().equals(object) && mayGo(replica)) {
            State changed = with(state, at, new Replica(StoredObject.ABSENT, replica.clock(), replica.epoch() + 1));
            next.add(new State(
                    changed.replicas(),
                    changed.sent(),
                    changed.writes(),
                    changed.asks(),
                    changed.rowLost(),
                    state.purgedContext().merge(object.context())));
        }
    }

    private void takeFrame(State state, int to, StoredObject object, List<Dot> applied, List<State> next) {
        Replica replica = state.replicas().get(to);
        List<Sibling> seen = refuses ? PurgeRule.seenBefore(replica.object(), object, replica.clock()) : List.of();
        if (seen.stream().allMatch(Sibling::isDelete)) {
            List<Dot> dots = new ArrayList<>(PurgeRule.appliedWithout(seen, applied));
            object.siblings().forEach(sibling -> dots.add(sibling.dot()));
            StoredObject after = merge.merge(replica.object(), PurgeRule.without(seen, object));
            next.add(with(state, to, applied(replica, after, dots)));
        }
    }

    /// An object that was requested after the last purge may bring back events that were seen before. The
    /// replica takes over the peer's clock when it stores the object.
    private void takeFetched(State state, Sent.Fetched fetched, List<State> next) {
        Replica replica = state.replicas().get(fetched.to());
        boolean isSeen = refuses
                && fetched.epoch() != replica.epoch()
                && !PurgeRule.seenBefore(replica.object(), fetched.object(), replica.clock())
                        .isEmpty();
        if (!isSeen) {
            PartitionClock clock = replica.clock().copy();
            clock.addAll(fetched.clock());
            StoredObject after = merge.merge(replica.object(), fetched.object());
            next.add(with(state, fetched.to(), new Replica(after, clock, replica.epoch())));
        }
    }

    private static State with(State state, int at, Replica replica) {
        List<Replica> replicas = new ArrayList<>(state.replicas());
        replicas.set(at, replica);
        return new State(
                List.copyOf(replicas),
                state.sent(),
                state.writes(),
                state.asks(),
                state.rowLost(),
                state.purgedContext());
    }

    private static State with(State state, Sent sent) {
        if (state.sent().contains(sent)) {
            return state;
        }
        Set<Sent> all = new LinkedHashSet<>(state.sent());
        all.add(sent);
        return new State(state.replicas(), all, state.writes(), state.asks(), state.rowLost(), state.purgedContext());
    }
}
