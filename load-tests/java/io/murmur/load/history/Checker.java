package io.murmur.load.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks a history of plain writes and reads for lost and stale values.
///
/// A write is *superseded* for a read if a later write of its key was acknowledged before the read began. A write is
/// later if it began after the first write got its reply. A read may return only a write that began before the read
/// ended, and that is not superseded for this read. It may return any of several concurrent writes. A key that was
/// never written counts as deleted before all writes.
///
/// A write without a reply may take effect at any later time, so it is never superseded. A read may return such a
/// write even if newer writes were acknowledged after its client had timed out. Such reads are counted as *late*.
public final class Checker {

    /// The result of a check.
    ///
    /// @param reads the number of checked reads
    /// @param late the number of reads that returned a write without a reply that is older than acknowledged writes
    public record Verdict(List<Violation> violations, long reads, long late) {}

    private static final long BEFORE_ALL = Long.MIN_VALUE;

    private final List<Violation> violations = new ArrayList<>();
    private long reads;
    private long late;

    /// Checks all keys.
    public static Verdict check(List<Event> history) {
        Checker checker = new Checker();
        Map<Integer, List<Event>> byKey = new HashMap<>();
        history.forEach(event ->
                byKey.computeIfAbsent(event.key(), _ -> new ArrayList<>()).add(event));
        byKey.values().forEach(checker::checkKey);
        checker.violations.sort(
                Comparator.comparingLong(violation -> violation.read().beginNanos()));
        return new Verdict(checker.violations, checker.reads, checker.late);
    }

    private void checkKey(List<Event> events) {
        KeyWrites writes = new KeyWrites(events);
        for (Event read : events) {
            if (!read.isWrite() && read.isAcknowledged()) {
                reads++;
                check(read, writes);
            }
        }
    }

    private void check(Event read, KeyWrites writes) {
        long barrierNanos = writes.barrierNanos(read.beginNanos());
        if (read.value() == Event.NOTHING) {
            if (barrierNanos != BEFORE_ALL && !writes.mayBeDeleted(read, barrierNanos)) {
                violations.add(new Violation(Violation.Kind.LOST, read));
            }
            return;
        }
        Event write = writes.of(read.value());
        if (write == null || write.beginNanos() >= read.endNanos()) {
            violations.add(new Violation(Violation.Kind.INVENTED, read));
        } else if (write.endNanos() < barrierNanos && write.isAcknowledged()) {
            violations.add(new Violation(writes.reason(write, read), read));
        } else if (write.endNanos() < barrierNanos) {
            late++;
        }
    }

    /// The writes of one key that may have taken effect.
    private static final class KeyWrites {

        private final Map<Long, Event> byValue = new HashMap<>();
        private final List<Event> deletes = new ArrayList<>();
        private final List<Event> acknowledged;
        private final long[] endNanos;
        /// For each n, the latest start time among the first n acknowledged writes, when they are ordered by
        /// end time.
        private final long[] latestBeginNanos;

        private KeyWrites(List<Event> events) {
            List<Event> possible = events.stream()
                    .filter(event -> event.isWrite() && event.outcome() != Event.Outcome.REFUSED)
                    .toList();
            for (Event write : possible) {
                if (write.kind() == Event.Kind.DELETE) {
                    deletes.add(write);
                } else {
                    byValue.put(write.value(), write);
                }
            }
            // Writes without a reply come last, because any read after their start may return them.
            deletes.sort(Comparator.comparing(Event::isAcknowledged).reversed().thenComparingLong(Event::endNanos));
            acknowledged = possible.stream()
                    .filter(Event::isAcknowledged)
                    .sorted(Comparator.comparingLong(Event::endNanos))
                    .toList();
            endNanos = acknowledged.stream().mapToLong(Event::endNanos).toArray();
            latestBeginNanos = new long[endNanos.length];
            long latest = BEFORE_ALL;
            for (int index = 0; index < endNanos.length; index++) {
                latest = Math.max(latest, acknowledged.get(index).beginNanos());
                latestBeginNanos[index] = latest;
            }
        }

        private @Nullable Event of(long value) {
            return byValue.get(value);
        }

        /// Returns the latest start time among the writes that were acknowledged before the read began. Writes
        /// that were acknowledged before that time are superseded.
        private long barrierNanos(long readBeginNanos) {
            int answered = answeredBefore(readBeginNanos);
            return answered == 0 ? BEFORE_ALL : latestBeginNanos[answered - 1];
        }

        private int answeredBefore(long nanos) {
            int found = Arrays.binarySearch(endNanos, nanos);
            int index = found < 0 ? -found - 1 : found;
            while (index > 0 && endNanos[index - 1] == nanos) {
                index--;
            }
            return index;
        }

        private boolean mayBeDeleted(Event read, long barrierNanos) {
            for (Event delete : deletes.reversed()) {
                if (delete.isAcknowledged() && delete.endNanos() < barrierNanos) {
                    return false;
                }
                if (delete.beginNanos() < read.endNanos()) {
                    return true;
                }
            }
            return false;
        }

        /// Returns the kind of violation: whether `write` had been deleted or overwritten before `read`.
        private Violation.Kind reason(Event write, Event read) {
            boolean deleted = deletes.stream()
                    .anyMatch(delete -> delete.isAcknowledged()
                            && delete.beginNanos() > write.endNanos()
                            && delete.endNanos() < read.beginNanos());
            return deleted ? Violation.Kind.DELETED_CAME_BACK : Violation.Kind.SUPERSEDED_CAME_BACK;
        }
    }
}
