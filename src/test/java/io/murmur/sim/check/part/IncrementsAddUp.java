package io.murmur.sim.check.part;

import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.sim.History;
import io.murmur.sim.World;
import io.murmur.sim.check.Checker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Checks that counters keep the guarantees for quorum reads, conflicts and at-most-once execution. A read, and the
/// reply to an increment, must include every increment that was acknowledged before it began and that no write has
/// superseded. A read must include no increment twice, and no superseded increment.
///
/// Each increment of a key is a different power of two, so a sum shows which increments it includes. An increment
/// that was executed again has two events. It may count as long as one of them is not superseded. An increment
/// expires with its key, except by an expiry that had passed and was known before the increment began.
///
/// An element of a hash is checked as if it were a separate key ([ElementAsKey]).
public final class IncrementsAddUp implements Checker {

    @Override
    public void check(History history) {
        Map<Key, List<Judgement>> byKey = new TreeMap<>();
        for (History.Operation operation : history.operations()) {
            byKey.computeIfAbsent(operation.key(), key -> judgementsOf(history, key))
                    .forEach(judgement -> judgement.judge(operation));
        }
    }

    private static List<Judgement> judgementsOf(History history, Key key) {
        return history.incrementsOf(key).stream()
                .map(increment -> new ElementAsKey(increment.element()))
                .distinct()
                .map(counter -> new Judgement(
                        history,
                        counter,
                        history.creationsOf(key).stream().map(counter::in).toList()))
                .toList();
    }

    /// Checks operations on one counter against the history.
    ///
    /// @param creations the events of its key, reduced to this counter
    private record Judgement(History history, ElementAsKey counter, List<History.Creating> creations) {

        void judge(History.Operation operation) {
            StoredObject seen = operation.seen();
            if (seen != null) {
                checkRead(operation, counter.in(seen));
            }
            Long number = operation.answeredNumber();
            if (number != null && isIncrement(operation)) {
                checkAnswer(operation, number);
            }
        }

        private List<History.Increment> incrementsOf(Key key) {
            return history.incrementsOf(key).stream()
                    .filter(increment -> Objects.equals(increment.element(), counter.element()))
                    .toList();
        }

        private boolean isIncrement(History.Operation operation) {
            return incrementsOf(operation.key()).stream().anyMatch(increment -> increment.operation() == operation);
        }

        private void checkRead(History.Operation read, StoredObject seen) {
            long sum = CounterView.sum(seen, Long.MIN_VALUE);
            long alive = CounterView.sum(seen, World.wallMillis(read.endNanos()));
            long known = 0;
            for (History.Increment increment : incrementsOf(read.key())) {
                known |= increment.amount();
                boolean counts = (sum & increment.amount()) != 0;
                boolean isAlive = (alive & increment.amount()) != 0;
                boolean mustNotCount = mustNotCount(increment, seen);
                boolean mustCount = mustCount(increment, read);
                if (mustCount) {
                    history.judged("IncrementsAddUp.counted");
                }
                if (mustNotCount && increment.operation().endedBefore(read)) {
                    history.judged("IncrementsAddUp.superseded");
                }
                if (counts && mustNotCount) {
                    violate("counted though superseded: ", increment, read);
                } else if (!counts && mustCount) {
                    violate("not counted: ", increment, read);
                } else if (!isAlive && mustLive(increment, read, seen)) {
                    violate("ended by an end that was over: ", increment, read);
                }
            }
            if ((sum & ~known) != 0) {
                history.violate("more than was ever added: " + read + " sums to " + sum);
            }
        }

        private void checkAnswer(History.Operation answered, long number) {
            List<Sibling> said = created();
            for (History.Increment increment : incrementsOf(answered.key())) {
                boolean isOwn = increment.operation() == answered;
                boolean must = (isOwn || increment.operation().endedBefore(answered))
                        && isUnsuperseded(increment, answered, false)
                        && !mayHaveEnded(increment, said);
                if (must) {
                    history.judged("IncrementsAddUp.answers");
                }
                if (must && (number & increment.amount()) == 0) {
                    violate("not in the answer: ", increment, answered);
                }
            }
        }

        private void violate(String what, History.Increment increment, History.Operation operation) {
            history.violate(what + increment.operation() + " of " + increment.amount() + " in " + operation
                    + "; minted: " + creations);
        }

        private boolean mustCount(History.Increment increment, History.Operation read) {
            return increment.operation().endedBefore(read)
                    && history.purgedBefore(read.key(), read.endNanos()).size() == 0
                    && isUnsuperseded(increment, read, false);
        }

        /// Nodes delete and purge expired values by themselves, so only evictions and clients' events count here.
        private boolean mustLive(History.Increment increment, History.Operation read, StoredObject seen) {
            boolean isThere = eventsOf(increment).stream().anyMatch(event -> counts(seen, event.dot()));
            return increment.operation().endedBefore(read)
                    && isUnsuperseded(increment, read, true)
                    && !mayHaveEnded(increment, isThere ? seen.siblings() : created());
        }

        /// Returns whether the increment was acknowledged and none of its events was superseded by an attempt
        /// that began before `by` ended.
        private boolean isUnsuperseded(History.Increment increment, History.Operation by, boolean ignoresPurges) {
            if (increment.operation().acknowledged() == null) {
                return false;
            }
            List<History.Creating> others = creations.stream()
                    .filter(later -> later.tryNanos() < by.endNanos())
                    .filter(later ->
                            !later.operation().equals(increment.operation().write()))
                    .filter(later -> !ignoresPurges
                            || history.operationOf(later.operation()) != null
                            || later.operation()
                                    .equals(OperationId.ofEvictions(later.dot().actor())))
                    .toList();
            return eventsOf(increment).stream()
                    .noneMatch(event -> others.stream().anyMatch(later -> supersedes(later, event.dot())));
        }

        /// Returns whether one of the siblings has an expiry that could apply to the increment. An expiry could
        /// apply if it had not passed when the increment began, or if the increment's replica need not have
        /// known it.
        private boolean mayHaveEnded(History.Increment increment, List<Sibling> ends) {
            History.Operation added = increment.operation();
            long began = World.wallMillis(added.startNanos());
            return ends.stream().anyMatch(end -> {
                Expiry expiry = end.expiry();
                History.Operation said = history.operationOf(end.operation());
                return expiry != null
                        && !(end.isPlainValue() && expiry.atMillis() == Expiry.NEVER)
                        && (expiry.atMillis() > began
                                || said == null
                                || said.acknowledged() == null
                                || !said.endedBefore(added));
            });
        }

        private List<Sibling> created() {
            return creations.stream()
                    .flatMap(creating -> creating.object().siblings().stream()
                            .filter(sibling -> sibling.dot().equals(creating.dot())))
                    .toList();
        }

        private boolean mustNotCount(History.Increment increment, StoredObject seen) {
            Key key = increment.operation().key();
            return eventsOf(increment).stream()
                    .allMatch(event -> creations.stream()
                            .filter(later -> seen.context().covers(later.dot()) && !history.isLost(key, later.dot()))
                            .anyMatch(later -> supersedes(later, event.dot())));
        }

        private List<History.Creating> eventsOf(History.Increment increment) {
            return creations.stream()
                    .filter(creating ->
                            creating.operation().equals(increment.operation().write()))
                    .toList();
        }

        /// Returns whether an event knew an increment and does not include it.
        private static boolean supersedes(History.Creating later, Dot increment) {
            StoredObject object = later.object();
            return object.context().covers(increment) && !counts(object, increment);
        }

        private static boolean counts(StoredObject object, Dot increment) {
            Totals.Entry superseded = object.superseded().entryOf(increment.actor());
            if (superseded != null && superseded.dot().counter() >= increment.counter()) {
                return false;
            }
            return object.siblings().stream().anyMatch(sibling -> sibling.includes(increment));
        }
    }
}
