package io.murmur.sim.spec;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which deadlines of a key count as never issued, because replicas need not remember them.
///
/// A key can be deleted, or expire and be created again, any number of times while an addition is on its way. An exact
/// result for that addition would need the times of all these lives. So a replica only has to remember its pending
/// deadlines with their series, and the last time at which the key ended.
///
/// A deadline is forgotten only for the data that are concurrent with the command that has dropped it.
final class ForgottenDeadlines {
    private final List<Event> events;
    private final List<Datum> data;
    private final Choices choices;

    /// The units for which each deadline counts as never issued.
    private final Map<Step, Set<Datum.Unit>> forgotten = new LinkedHashMap<>();

    /// Whether the removed deadlines are forgotten, or null before the first one matters.
    private @Nullable Boolean forgetsRemoved;

    /// @param data the data that no event has removed
    ForgottenDeadlines(List<Event> events, List<Datum> data, Choices choices) {
        this.events = events;
        this.data = data;
        this.choices = choices;
        deadlinesOf(events).reversed().forEach(this::decide);
    }

    boolean isForgottenFor(Datum.Unit unit, Event.Deadline deadline) {
        return unitsOf(deadline).contains(unit);
    }

    private Set<Datum.Unit> unitsOf(Event.Deadline deadline) {
        return forgotten.getOrDefault(deadline.step(), Set.of());
    }

    private static List<Event.Deadline> deadlinesOf(List<Event> events) {
        return events.stream()
                .map(Event::deadline)
                .filter(deadline -> deadline != null && !deadline.isOfFields())
                .toList();
    }

    private void decide(Event.Deadline deadline) {
        Set<Datum.Unit> units = new LinkedHashSet<>();
        deadlinesOf(events).stream()
                .filter(next -> !deadline.isOfSet() && renews(next, deadline))
                .forEach(next -> units.addAll(unitsOf(next)));
        List<Datum.Unit> ifRemoved = unitsAffectedBy(deadline, event -> removes(event, deadline));
        if (!units.containsAll(ifRemoved) && forgetsRemoved()) {
            units.addAll(ifRemoved);
        }
        List<Datum.Unit> ifOutdated = unitsAffectedBy(deadline, event -> outdates(event, deadline));
        if (!units.containsAll(ifOutdated) && choices.deviates(Choices.Corner.EARLIER_PASSED_TIME)) {
            units.addAll(ifOutdated);
        }
        forgotten.put(deadline.step(), units);
    }

    private List<Datum.Unit> unitsAffectedBy(Event.Deadline deadline, Predicate<Event> drops) {
        return events.stream()
                .filter(event -> event.step().hasSeen(deadline.step()) && drops.test(event))
                .flatMap(event -> data.stream().filter(datum -> isConcurrent(datum, event.step())))
                .map(Datum::unit)
                .toList();
    }

    /// An increment is concurrent only if its whole sum began without knowing the command.
    private static boolean isConcurrent(Datum datum, Step step) {
        return !step.hasSeen(datum.step())
                && !datum.origin().equals(step)
                && !datum.origin().hasSeen(step);
    }

    private boolean forgetsRemoved() {
        forgetsRemoved = forgetsRemoved == null ? choices.deviates(Choices.Corner.REMOVED_TIME) : forgetsRemoved;
        return forgetsRemoved;
    }

    private static boolean renews(Event.Deadline next, Event.Deadline earlier) {
        return next.step().hasSeen(earlier.step())
                && earlier.atMillis() > next.step().millis();
    }

    /// The time of a `SET` goes with its value.
    private static boolean removes(Event event, Event.Deadline deadline) {
        if (deadline.isOfSet()) {
            return event.removed().stream().anyMatch(datum -> datum.step().equals(deadline.step()));
        }
        return event.clearing() == Event.Clearing.SET
                || (event.clearing() != Event.Clearing.NONE
                        && event.mayClear(deadline)
                        && deadline.atMillis() > event.step().millis());
    }

    /// Returns whether a delete or an `EXPIRE` has seen the deadline pass, but not as the last end of the key. Either
    /// the key has ended again since then, or a pending series has kept it alive.
    private boolean outdates(Event event, Event.Deadline deadline) {
        long millis = event.step().millis();
        boolean replacesDeadlines = event.clearing() == Event.Clearing.DELETE
                || deadlinesOf(List.of(event)).stream().anyMatch(own -> !own.isOfSet());
        if (!replacesDeadlines || deadline.isOfSet()) {
            return false;
        }
        List<Event.Deadline> seen = deadlinesOf(events).stream()
                .filter(other -> !other.isOfSet() && event.step().hasSeen(other.step()))
                .toList();
        List<Event.Deadline> ends = seen.stream()
                .filter(other -> other.atMillis() <= millis && seen.stream().noneMatch(next -> renews(next, other)))
                .toList();
        return ends.contains(deadline)
                && (deadline.atMillis() > event.seriesMillis()
                        || ends.stream()
                                .anyMatch(other -> !other.equals(deadline) && other.atMillis() >= deadline.atMillis()));
    }
}
