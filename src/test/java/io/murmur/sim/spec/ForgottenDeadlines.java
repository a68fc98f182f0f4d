package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which deadlines of a key count as never issued, because replicas need not remember them.
///
/// A key can be deleted, or expire and be created again, any number of times while an addition is on its way. An exact
/// result for that addition would need the times of all these lives. So a replica only has to remember its pending
/// deadlines with their series, and the last time at which the key ended.
final class ForgottenDeadlines {
    private final List<Event> events;
    private final List<Datum> data;
    private final Choices choices;
    private final List<Event.Deadline> forgotten = new ArrayList<>();

    /// Whether the removed deadlines are forgotten, or null before the first one matters.
    private @Nullable Boolean forgetsRemoved;

    private ForgottenDeadlines(List<Event> events, List<Datum> data, Choices choices) {
        this.events = events;
        this.data = data;
        this.choices = choices;
    }

    /// @param data the data that no event has removed
    static List<Event.Deadline> among(List<Event> events, List<Datum> data, Choices choices) {
        var result = new ForgottenDeadlines(events, data, choices);
        deadlinesOf(events).reversed().forEach(result::decide);
        return result.forgotten;
    }

    private static List<Event.Deadline> deadlinesOf(List<Event> events) {
        return events.stream()
                .map(Event::deadline)
                .filter(deadline -> deadline != null && !deadline.isOfFields())
                .toList();
    }

    private void decide(Event.Deadline deadline) {
        List<Event> later = events.stream()
                .filter(event -> event.step().hasSeen(deadline.step()) && hasDataUnawareOf(event))
                .toList();
        if ((!deadline.isOfSet() && forgotten.stream().anyMatch(next -> renews(next, deadline)))
                || (later.stream().anyMatch(event -> removes(event, deadline)) && forgetsRemoved())
                || (later.stream().anyMatch(event -> outdates(event, deadline))
                        && choices.deviates(Choices.Corner.EARLIER_PASSED_TIME))) {
            forgotten.add(deadline);
        }
    }

    private boolean hasDataUnawareOf(Event event) {
        return data.stream()
                .map(Datum::origin)
                .anyMatch(origin -> !origin.equals(event.step()) && !origin.hasSeen(event.step()));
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
