package io.murmur.backup.archive;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// A range of time in milliseconds since 1970. It includes both ends, and is empty if it ends before it begins.
public record Period(long fromMillis, long untilMillis) {

    public boolean isEmpty() {
        return untilMillis < fromMillis;
    }

    public boolean contains(long millis) {
        return fromMillis <= millis && millis <= untilMillis;
    }

    /// Returns the moments of all periods, as separate periods in the order of time.
    public static List<Period> union(Collection<Period> periods) {
        List<Period> joined = new ArrayList<>();
        for (Period next : periods.stream()
                .filter(period -> !period.isEmpty())
                .sorted(Comparator.comparingLong(Period::fromMillis))
                .toList()) {
            if (joined.isEmpty() || joined.getLast().untilMillis + 1 < next.fromMillis) {
                joined.add(next);
            } else {
                Period last = joined.removeLast();
                joined.add(new Period(last.fromMillis, Math.max(last.untilMillis, next.untilMillis)));
            }
        }
        return joined;
    }

    /// Returns the moments of `periods` that are in none of `removed`, in the form of [#union].
    public static List<Period> subtract(Collection<Period> periods, Collection<Period> removed) {
        List<Period> rest = union(periods);
        for (Period hole : union(removed)) {
            List<Period> pieces = new ArrayList<>();
            for (Period period : rest) {
                pieces.add(new Period(period.fromMillis, Math.min(period.untilMillis, hole.fromMillis - 1)));
                pieces.add(new Period(Math.max(period.fromMillis, hole.untilMillis + 1), period.untilMillis));
            }
            rest = union(pieces);
        }
        return rest;
    }
}
