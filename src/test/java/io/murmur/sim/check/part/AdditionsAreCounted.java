package io.murmur.sim.check.part;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogView;
import io.murmur.machine.Key;
import io.murmur.sim.History;
import io.murmur.sim.World;
import io.murmur.sim.check.Checker;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Checks that HyperLogLogs keep the guarantees for quorum reads, superseding writes, conflicts and deletes. It uses
/// only the times at which operations began and ended.
///
/// - An element whose addition was acknowledged is counted, unless a later or concurrent write may have removed it.
/// - An element whose key was deleted or set is not counted. One exception is an element that was added again. The
///   other is an addition in progress at that time, which may have merged in the elements that it knew.
/// - No reply says that a counted element is new, or that a removed element was counted.
///
/// There are few elements, and each has its own register, so the registers show which elements are counted. The
/// checker does not see events, so it allows every result that concurrent operations may have.
public final class AdditionsAreCounted implements Checker {

    /// The number of distinct elements.
    public static final int NAMES = 8;

    private static final List<HyperLogLog> SINGLE_ELEMENTS = IntStream.range(0, NAMES)
            .mapToObj(name -> HyperLogLog.ofElements(List.of(nameOf(name))))
            .toList();

    private final ConflictRule rule;
    private final boolean clocksAreRight;

    /// Creates a checker for one run.
    ///
    /// @param rule the namespace's conflict rule, which decides which plain value is shown next to additions
    /// @param clocksAreRight whether timestamps tell which of two additions was first
    public AdditionsAreCounted(ConflictRule rule, boolean clocksAreRight) {
        this.rule = rule;
        this.clocksAreRight = clocksAreRight;
    }

    /// Returns the bytes of an element.
    public static byte[] nameOf(int name) {
        return ("element " + name).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void check(History history) {
        TreeMap<Key, List<Write>> writes = new TreeMap<>();
        for (History.Operation operation : history.operations()) {
            List<Write> ofKey = writes.computeIfAbsent(
                    operation.key(),
                    key -> history.changesOf(key).stream().map(Write::of).toList());
            if (ofKey.stream().anyMatch(Write::isAddition)) {
                new Judgement(history, ofKey, operation).judge(rule, clocksAreRight);
            }
        }
    }

    /// A change, with the elements that it adds.
    private record Write(History.Change change, List<Integer> names) {

        static Write of(History.Change change) {
            return new Write(change, change.mutation() instanceof HyperLogLogAdd(var seen) ? namesIn(seen) : List.of());
        }

        History.Operation operation() {
            return change.operation();
        }

        boolean isAddition() {
            return change.mutation() instanceof HyperLogLogAdd;
        }

        boolean isOfWholeKey() {
            return change.mutation() instanceof Mutation.Set || change.mutation() instanceof Mutation.Delete;
        }

        /// Returns whether this write had taken full effect before `later` began.
        boolean isOverBefore(History.Operation later) {
            return change.isOver() && operation().endedBefore(later);
        }
    }

    private static List<Integer> namesIn(HyperLogLog seen) {
        return IntStream.range(0, NAMES)
                .filter(name -> seen.includes(SINGLE_ELEMENTS.get(name)))
                .boxed()
                .toList();
    }

    /// Checks one operation against all writes of its key.
    private record Judgement(History history, List<Write> writes, History.Operation by) {

        void judge(ConflictRule rule, boolean clocksAreRight) {
            StoredObject seen = by.seen();
            if (seen != null) {
                HyperLogLog shown = HyperLogLogView.of(seen, rule, World.wallMillis(by.endNanos()));
                read(shown == null ? List.of() : namesIn(shown));
            }
            for (Write write : writes) {
                if (write.operation() == by && write.change().isRefusedForWhatIsShown()) {
                    refusal();
                } else if (write.operation() == by && clocksAreRight) {
                    answer(write);
                }
            }
        }

        private void read(List<Integer> counted) {
            for (int name = 0; name < NAMES; name++) {
                boolean isCounted = counted.contains(name);
                if (mustBeCounted(name, false)) {
                    history.judged("AdditionsAreCounted.present");
                    if (!isCounted) {
                        violate("not counted: " + name);
                    }
                }
                if (mustBeGone(name)) {
                    history.judged("AdditionsAreCounted.gone");
                    if (isCounted) {
                        violate("counted though it is gone: " + name);
                    }
                }
            }
        }

        private void refusal() {
            history.judged("AdditionsAreCounted.refusals");
            for (int name = 0; name < NAMES; name++) {
                if (mustBeCounted(name, false)) {
                    violate("refused though it is there, with " + name);
                }
            }
        }

        private void answer(Write write) {
            Long number = by.answeredNumber();
            if (number == null || write.names().isEmpty() || othersAreUnderWay()) {
                return;
            }
            boolean isOld = write.names().stream().allMatch(name -> mustBeCounted(name, true));
            boolean isNew = write.names().stream().anyMatch(this::mustBeGone);
            if (isOld || isNew) {
                history.judged("AdditionsAreCounted.answers");
            }
            if (number != 0 && isOld) {
                violate("answered that it is new");
            } else if (number == 0 && isNew) {
                violate("answered that it is not new");
            }
        }

        private boolean othersAreUnderWay() {
            return writes.stream()
                    .anyMatch(write -> write.operation() != by
                            && write.change().mayHaveHappened()
                            && write.operation().startNanos() < by.endNanos()
                            && !write.isOverBefore(by));
        }

        private void violate(String what) {
            history.violate(what + " in " + by + "; of " + writes);
        }

        /// Returns whether the element's addition was acknowledged earlier, and no write that may have known
        /// the addition removed the element or let it expire.
        ///
        /// @param longBefore whether the addition must have ended in an earlier millisecond, because timestamps
        ///     within one millisecond do not tell the order
        private boolean mustBeCounted(int name, boolean longBefore) {
            return writes.stream()
                            .anyMatch(add -> add.names().contains(name)
                                    && add.isOverBefore(by)
                                    && (!longBefore
                                            || World.wallMillis(add.operation().endNanos())
                                                    < World.wallMillis(by.startNanos()))
                                    && writes.stream().noneMatch(write -> mayRemove(write, add)))
                    && hasNoExpiry();
        }

        private boolean mayRemove(Write write, Write add) {
            return write.isOfWholeKey()
                    && write.change().mayHaveHappened()
                    && write.operation() != by
                    && write.operation().startNanos() < by.endNanos()
                    && !write.isOverBefore(add.operation());
        }

        /// Returns whether no expiry was set, or one acknowledged command removed every expiry in time.
        private boolean hasNoExpiry() {
            List<Write> ends = writes.stream()
                    .filter(write -> !write.isAddition()
                            && write.change().mutation().end() != Lifetime.PLAIN
                            && write.change().mayHaveHappened()
                            && write.operation().startNanos() < by.endNanos())
                    .toList();
            return ends.isEmpty() || ends.stream().anyMatch(end -> removesExpiries(end, ends));
        }

        private boolean removesExpiries(Write last, List<Write> ends) {
            return last.change().mutation() instanceof Mutation.Expire(var never)
                    && never == Lifetime.ENDLESS
                    && last.isOverBefore(by)
                    && ends.stream()
                            .filter(end -> !end.equals(last))
                            .allMatch(end -> end.isOverBefore(last.operation())
                                    && end.change().mutation().end()
                                            > World.wallMillis(last.operation().endNanos()));
        }

        private boolean mustBeGone(int name) {
            return writes.stream().anyMatch(removal -> hasRemoved(removal, name));
        }

        /// Returns whether this write removed the element, and no concurrent addition can have kept it.
        private boolean hasRemoved(Write removal, int name) {
            return removal.isOfWholeKey()
                    && removal.operation().isPlain()
                    && removal.change().isAcknowledged()
                    && removal.operation().endedBefore(by)
                    && writes.stream()
                            .filter(Write::isAddition)
                            .filter(add -> add.change().mayHaveHappened() && add.operation() != by)
                            .allMatch(add -> add.isOverBefore(removal.operation())
                                    || (!add.names().contains(name)
                                            && removal.operation().endedBefore(add.operation())));
        }
    }
}
