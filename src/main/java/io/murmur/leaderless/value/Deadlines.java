package io.murmur.leaderless.value;

import io.murmur.leaderless.version.Dot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Derives when each value of an object expires with its key. Immutable.
///
/// A *deadline* is an expiry event (`EXPIRE`, `PERSIST`), or the time of a plain value (`SET`), which is "never" if it
/// has none. An *addition* is a value that joins the key instead of replacing it: an element, a sum of increments or a
/// part of a HyperLogLog. Additions have no time of their own, so a writer that has missed a deadline or its removal
/// does no harm. The rules are:
///
/// 1. An expiry event applies to the values that its replica showed.
/// 2. A deadline also applies to an addition that the deadline's writer had not seen. The addition must have been
///    made before the deadline passed, and must not have expired when the deadline was issued. A renewal counts as
///    issued when the first deadline of its series was. The time of a plain value applies only to the sums and
///    HyperLogLogs that readers combine with it.
/// 3. A deadline replaces those that its writer had seen. Among the others, the latest time wins.
///
/// A value that no deadline applies to keeps the time that is stored with it, if any. Before feature level 19, writers
/// copied the key's time into every addition.
public final class Deadlines {

    private static final Deadlines NONE = new Deadlines(List.of(), Totals.EMPTY);

    private static final Comparator<Deadline> BY_ISSUE =
            Comparator.comparingLong(Deadline::sinceMillis).thenComparingLong(deadline -> deadline.event.hybridTime());

    /// @param expiry null for a plain value
    private record Deadline(
            Sibling event,
            long atMillis,
            long sinceMillis,
            @Nullable Expiry expiry) {

        boolean hasSeen(Dot dot) {
            return event.expiryCovers(dot);
        }

        boolean replaces(Deadline other) {
            return hasSeen(other.event.dot());
        }

        long endMillis() {
            return expiry == null ? atMillis : expiry.endMillis();
        }
    }

    /// The facts about a value on which its expiry time depends.
    ///
    /// @param dot its latest event, or null if no writer of a deadline has seen that
    /// @param firstDot the event that began it, or null if all writers of deadlines have seen that
    /// @param ownMillis the time that is stored with it
    private record Subject(
            @Nullable Dot dot,
            @Nullable Dot firstDot,
            long madeMillis,
            long ownMillis,
            @Nullable Part part) {}

    /// In the order in which they were issued.
    private final List<Deadline> deadlines;

    private final Totals superseded;

    private Deadlines(List<Deadline> deadlines, Totals superseded) {
        this.deadlines = deadlines;
        this.superseded = superseded;
    }

    static Deadlines among(List<Sibling> siblings, Totals superseded) {
        List<Deadline> found = List.of();
        boolean hasAdditions = false;
        for (int i = 0; i < siblings.size(); i++) {
            hasAdditions |= joinsPlainValue(siblings.get(i).part());
        }
        for (int i = 0; i < siblings.size(); i++) {
            Sibling sibling = siblings.get(i);
            if (sibling.isExpiry() || (hasAdditions && sibling.isPlainValue())) {
                found = found.isEmpty() ? new ArrayList<>(2) : found;
                found.add(deadlineOf(sibling));
            }
        }
        if (found.size() > 1) {
            found.sort(BY_ISSUE);
        }
        return found.isEmpty() ? NONE : new Deadlines(found, superseded);
    }

    private static boolean joinsPlainValue(@Nullable Part part) {
        return part != null && part.element() == null;
    }

    private static Deadline deadlineOf(Sibling event) {
        Expiry expiry = event.isExpiry() ? event.expiry() : null;
        return new Deadline(
                event, event.storedExpiryTime(), expiry == null ? event.sinceMillis() : expiry.issuedMillis(), expiry);
    }

    /// Returns the time at which a value expires, or [Expiry#NEVER].
    public long expiryTimeOf(Sibling value) {
        return deadlines.isEmpty() ? value.storedExpiryTime() : expiryTimeOf(subjectOf(value));
    }

    /// Returns the event by which an [Expiry.View] names a value. That stays the same while a sum is continued.
    public Dot firstEventOf(Sibling value) {
        return Objects.requireNonNull(subjectOf(value).firstDot);
    }

    private Subject subjectOf(Sibling value) {
        // Use the first event that is not superseded. A writer that saw only superseded events has not seen the
        // rest of the value.
        return new Subject(
                value.dot(),
                superseded.firstKeptEventOf(value),
                value.sinceMillis(),
                value.storedExpiryTime(),
                value.part());
    }

    private long expiryTimeOf(Subject value) {
        if (deadlines.size() == 1) {
            Deadline only = deadlines.getFirst();
            return applies(only, value, List.of()) ? only.atMillis : value.ownMillis;
        }
        return latestOf(applyingTo(value), value, _ -> true);
    }

    private boolean applies(Deadline deadline, Subject value, List<Deadline> earlier) {
        return reaches(deadline, value) && !wasReplacedBefore(deadline, value) && isInTime(deadline, value, earlier);
    }

    private List<Deadline> applyingTo(Subject value) {
        List<Deadline> applying = List.of();
        for (int i = 0; i < deadlines.size(); i++) {
            Deadline next = deadlines.get(i);
            if (applies(next, value, applying)) {
                applying = applying.isEmpty() ? new ArrayList<>(deadlines.size()) : applying;
                applying.add(next);
            }
        }
        if (applying.size() > 1 && applying.size() < deadlines.size()) {
            addLateRenewals(value, applying);
        }
        return applying;
    }

    /// Adds the renewals that came too late for the deadlines before their series, but found the value alive because
    /// of a concurrent series that began later. That series can since have joined their own, and taken its start.
    private void addLateRenewals(Subject value, List<Deadline> applying) {
        for (Deadline next : deadlines) {
            long renewedMillis = next.event.sinceMillis();
            if (next.expiry != null
                    && !applying.contains(next)
                    && reaches(next, value)
                    && !wasReplacedBefore(next, value)
                    && applying.stream()
                            .anyMatch(other -> other.sinceMillis >= next.sinceMillis
                                    && other.sinceMillis <= renewedMillis
                                    && other.atMillis > renewedMillis
                                    && !next.replaces(other)
                                    && !isReplacedIn(applying, other))) {
                applying.add(next);
            }
        }
    }

    /// Returns whether the deadline applies to the value, provided that the value has not expired before.
    private static boolean reaches(Deadline deadline, Subject value) {
        boolean isPending = value.part != null && value.madeMillis < deadline.endMillis();
        return deadline.expiry == null
                ? isPending && joinsPlainValue(value.part) && value.ownMillis == Expiry.NEVER
                : isPending || (value.dot != null && deadline.hasSeen(value.dot));
    }

    /// Returns whether a shorter deadline had replaced this one, and had passed, when the value was made.
    private boolean wasReplacedBefore(Deadline deadline, Subject value) {
        for (int i = 0; i < deadlines.size(); i++) {
            if (deadlines.get(i).replaces(deadline) && !reaches(deadlines.get(i), value)) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether the value had not expired when the deadline was issued.
    ///
    /// @param earlier the deadlines that were issued before, and that apply to the value
    private static boolean isInTime(Deadline deadline, Subject value, List<Deadline> earlier) {
        Expiry.View view = deadline.expiry == null ? null : deadline.expiry.view();
        if (view == null) {
            // An event of an earlier release respects only the deadlines that it knew.
            return latestOf(earlier, value, other -> deadline.expiry == null || deadline.replaces(other))
                    > deadline.sinceMillis;
        }
        boolean wasSeen = value.firstDot == null || deadline.hasSeen(value.firstDot);
        if (wasSeen && view.showed(value.madeMillis, value.firstDot)) {
            return true;
        } else if (earlier.isEmpty()) {
            // A value that the writer took for expired has lost that deadline since. It must not stay forever.
            return wasSeen ? value.ownMillis == Expiry.NEVER : value.ownMillis > deadline.sinceMillis;
        } else if (value.part == null) {
            // Only additions get a deadline whose replica did not show them.
            return false;
        }
        // If the writer took the value for expired, only a renewal that it had missed can have kept it alive.
        return earlier.stream()
                .anyMatch(other -> !isReplacedIn(earlier, other)
                        && !(wasSeen && deadline.replaces(other))
                        && other.atMillis > issuedAgainst(deadline, other));
    }

    /// Returns the time at which a deadline counts as issued, when it is compared with an earlier one.
    ///
    /// Normally this is the start of its series, because a series that spans a concurrent deadline has a renewal
    /// that came in time. The exception is that the writer of `other` has shortened an expiry time that both
    /// writers knew. Only the last renewal is then certain to be unseen by that writer, so the time of that renewal
    /// counts.
    private static long issuedAgainst(Deadline deadline, Deadline other) {
        boolean isShortened = other.expiry != null
                && other.sinceMillis == deadline.sinceMillis
                && other.atMillis < other.expiry.longestMillis();
        return isShortened && !deadline.replaces(other)
                ? Math.max(deadline.sinceMillis, deadline.event.sinceMillis())
                : deadline.sinceMillis;
    }

    /// Returns the latest time of the selected deadlines that no other has replaced, or else the value's own time.
    private static long latestOf(List<Deadline> applying, Subject value, Predicate<Deadline> selector) {
        long latest = Long.MIN_VALUE;
        for (int i = 0; i < applying.size(); i++) {
            Deadline deadline = applying.get(i);
            if (selector.test(deadline) && !isReplacedIn(applying, deadline, selector)) {
                latest = Math.max(latest, deadline.atMillis);
            }
        }
        return latest == Long.MIN_VALUE ? value.ownMillis : latest;
    }

    private static boolean isReplacedIn(List<Deadline> others, Deadline deadline) {
        return isReplacedIn(others, deadline, _ -> true);
    }

    private static boolean isReplacedIn(List<Deadline> others, Deadline deadline, Predicate<Deadline> selector) {
        for (int i = 0; i < others.size(); i++) {
            if (others.get(i).replaces(deadline) && selector.test(others.get(i))) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether a deadline that has passed reaches the value, even if another one keeps it alive.
    public boolean hasPassedFor(Sibling value, long wallMillis) {
        Subject subject = subjectOf(value);
        for (Deadline deadline : deadlines) {
            if (deadline.expiry != null && deadline.endMillis() <= wallMillis && reaches(deadline, subject)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the expiry events that have ended the key. An event has ended the key if an element that was made
    /// just before the event passed has expired, even if the writers of all other deadlines had seen that element.
    public List<Sibling> inForce(long wallMillis) {
        List<Sibling> events = new ArrayList<>(0);
        for (Deadline deadline : deadlines) {
            var element = new Subject(null, null, deadline.endMillis() - 1, Expiry.NEVER, Element.REVERTED);
            if (deadline.expiry != null && deadline.atMillis <= wallMillis && expiryTimeOf(element) <= wallMillis) {
                events.add(deadline.event);
            }
        }
        return events;
    }

    /// Returns whether an expiry event reaches a value, provided that the value has not expired before.
    public boolean reaches(Sibling event, Sibling value) {
        return reaches(deadlineOf(event), subjectOf(value));
    }

    /// Returns whether an expiry event reaches a value, and was issued in time for it.
    public boolean applies(Sibling event, Sibling value) {
        return applyingTo(subjectOf(value)).contains(deadlineOf(event));
    }

    /// Returns the expiry events that have neither passed nor been replaced.
    public List<Sibling> pending(long wallMillis) {
        List<Sibling> events = new ArrayList<>(0);
        for (Deadline deadline : deadlines) {
            if (deadline.expiry != null && deadline.endMillis() > wallMillis && !isReplacedIn(deadlines, deadline)) {
                events.add(deadline.event);
            }
        }
        return events;
    }
}
