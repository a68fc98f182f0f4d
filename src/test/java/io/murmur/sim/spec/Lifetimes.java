package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// G14: derives when each datum expires, by following a reader's events in the order of time.
///
/// - Additions (elements, increments, `PFADD`, pushes) copy no time.
/// - An `EXPIRE` applies to the data that its replica showed, whatever happened elsewhere.
/// - It also applies to unseen additions that were alive when it ran, and to those that were made afterwards, before it
///   passed or was replaced. It never applies to an unseen `SET` value.
/// - The time of a `SET` applies in the same way, but only to increments of the key and to `PFADD`s.
/// - A deadline replaces those that it has seen. Among concurrent ones that apply to a datum, the latest time wins.
/// - A `SET` or delete removes the pending deadlines that it has seen. Unseen additions then stay without them.
/// - Replicas need not remember all deadlines ([ForgottenDeadlines]).
/// - The time of a field applies only to the values that its replica showed.
final class Lifetimes {
    private final Choices choices;
    private final List<Event> events;
    private final List<Datum> data;
    private final ForgottenDeadlines forgotten;

    /// The deadlines that apply to each unit.
    private final Map<Datum.Unit, List<Event.Deadline>> ofKey = new LinkedHashMap<>();

    private final Map<Datum.Unit, List<Event.Deadline>> ofField = new LinkedHashMap<>();

    /// @param data the data whose times are needed
    Lifetimes(List<Event> events, List<Datum> data, Choices choices) {
        this.choices = choices;
        this.events = events;
        this.data = data;
        this.forgotten = new ForgottenDeadlines(events, data, choices);
        for (Event event : events) {
            Map<Datum.Unit, Long> before = new LinkedHashMap<>();
            ofKey.forEach((unit, deadlines) -> before.put(unit, latestOf(deadlines)));
            if (event.clearing() != Event.Clearing.NONE) {
                ofKey.values().forEach(deadlines -> clear(event, deadlines));
            }
            data.stream()
                    .map(Datum::unit)
                    .filter(unit -> unit.origin().equals(event.step()))
                    .forEach(this::add);
            Event.Deadline deadline = event.deadline();
            if (deadline != null && deadline.isOfFields()) {
                applyToFields(event, deadline);
            } else if (deadline != null) {
                // A unit whose passed time this event has removed is alive again, and so gets the new time.
                ofKey.forEach((unit, deadlines) -> apply(
                        event,
                        deadline,
                        unit,
                        deadlines,
                        Math.max(before.getOrDefault(unit, View.NEVER), latestOf(deadlines))));
            }
        }
    }

    private void applyToFields(Event event, Event.Deadline deadline) {
        ofField.forEach((unit, deadlines) -> {
            if (has(event.shown(), unit) && event.step().command().names().contains(unit.name())) {
                replace(deadlines, deadline);
            }
        });
    }

    private void apply(
            Event event, Event.Deadline deadline, Datum.Unit unit, List<Event.Deadline> deadlines, long expiresAt) {
        if (!forgotten.isForgottenFor(unit, deadline) && applies(event, deadline, unit, expiresAt)) {
            replace(deadlines, deadline);
            if (expiresAt > event.step().millis() && !has(event.shown(), unit) && isShortened(deadlines, deadline)) {
                deadlines.remove(deadline);
            }
        }
    }

    /// Returns whether a unit loses a renewal because only concurrent times that have passed are left beside it.
    private boolean isShortened(List<Event.Deadline> deadlines, Event.Deadline renewal) {
        List<Event.Deadline> others =
                deadlines.stream().filter(other -> !other.equals(renewal)).toList();
        if (latestOf(others) > renewal.step().millis()) {
            return false;
        }
        return !renewal.isOfSet()
                && others.stream().anyMatch(other -> other.seriesMillis() == renewal.seriesMillis())
                && choices.deviates(Choices.Corner.SHORTENED_SERIES);
    }

    private void add(Datum.Unit unit) {
        long millis = unit.origin().millis();
        ofField.put(unit, new ArrayList<>());
        ofKey.put(
                unit,
                currentAt(unit.origin().index(), deadline -> !forgotten.isForgottenFor(unit, deadline)).stream()
                        .filter(deadline -> deadline.atMillis() > millis && reachesUnseen(deadline, unit))
                        .collect(Collectors.toCollection(ArrayList::new)));
    }

    /// Returns the deadlines of the key that were issued before a step, and that nothing has replaced or removed.
    private List<Event.Deadline> currentAt(int index, Predicate<Event.Deadline> counts) {
        List<Event.Deadline> current = new ArrayList<>();
        for (Event event : events) {
            if (event.step().index() <= index && event.clearing() != Event.Clearing.NONE) {
                current.removeIf(event::mayClear);
            }
            Event.Deadline deadline = event.deadline();
            if (event.step().index() < index && deadline != null && !deadline.isOfFields() && counts.test(deadline)) {
                replace(current, deadline);
            }
        }
        return current;
    }

    /// A time that has passed goes with the pending one to which it had lost.
    private void clear(Event event, List<Event.Deadline> deadlines) {
        boolean clearsPending = deadlines.stream()
                .anyMatch(deadline -> event.mayClear(deadline)
                        && deadline.atMillis() > event.step().millis());
        deadlines.removeIf(deadline -> clearsPending && event.mayClear(deadline));
    }

    /// @param expiresAt the time that the unit had before the event, unless the event has removed it
    private boolean applies(Event event, Event.Deadline deadline, Datum.Unit unit, long expiresAt) {
        boolean isAlive = expiresAt > event.step().millis();
        if (unit.origin().equals(event.step()) || (!deadline.isOfSet() && has(event.shown(), unit))) {
            return true;
        } else if (!reachesUnseen(deadline, unit)) {
            return false;
        } else if (!isAlive
                && !deadline.isOfSet()
                && hasSeenOnlyRemovedPart(event, unit)
                && choices.deviates(Choices.Corner.REST_OF_SUM)) {
            return true;
        } else if (!deadline.isOfSet() && has(event.expired(), unit)) {
            return (isAlive || hasSeenFieldExpire(event, unit) || isKeptBySeries(event, unit, expiresAt))
                    && choices.deviates(Choices.Corner.EXPIRED_ONLY_THERE);
        }
        return isAlive
                || (!deadline.isOfSet()
                        && hasSeenEarlierRows(event, unit)
                        && choices.deviates(Choices.Corner.RENEWED_ROWS))
                || (isKeptBySeries(event, unit, expiresAt) && choices.deviates(Choices.Corner.SERIES_OF_RENEWALS));
    }

    /// Returns whether the unit stands for rows, and continues rows that had expired only at the replica of the event.
    private boolean hasSeenEarlierRows(Event event, Datum.Unit unit) {
        return unit.name().equals(Datum.ROWS)
                && events.stream()
                        .filter(added -> added.step().equals(unit.origin()))
                        .flatMap(added -> added.shown().stream())
                        .anyMatch(earlier -> earlier.isRows()
                                && earlier.step().replica() == unit.origin().replica()
                                && event.expired().contains(earlier));
    }

    private boolean hasSeenOnlyRemovedPart(Event event, Datum.Unit unit) {
        return event.step().hasSeen(unit.origin()) && !has(event.expired(), unit);
    }

    /// Returns whether a series that began before the event extends the unit at its end.
    private boolean isKeptBySeries(Event event, Datum.Unit unit, long expiresAt) {
        return expiresAt > earliestSeriesSince(event)
                || events.stream()
                        .filter(later -> later.step().index() > event.step().index() && has(later.shown(), unit))
                        .map(Event::deadline)
                        .anyMatch(deadline -> deadline != null
                                && !deadline.isOfFields()
                                && deadline.seriesMillis() < event.step().millis());
    }

    /// A series that extends a unit keeps it alive for the deadlines between its renewals too.
    private long earliestSeriesSince(Event event) {
        return events.stream()
                .filter(later -> later.step().index() >= event.step().index())
                .map(Event::deadline)
                .filter(deadline -> deadline != null && !deadline.isOfFields())
                .mapToLong(Event.Deadline::seriesMillis)
                .min()
                .orElseThrow();
    }

    /// Such a field shows only if a concurrent command has renewed it.
    private boolean hasSeenFieldExpire(Event event, Datum.Unit unit) {
        return ofField.getOrDefault(unit, List.of()).stream()
                .anyMatch(time -> event.step().hasSeen(time.step())
                        && time.atMillis() <= event.step().millis());
    }

    private static boolean reachesUnseen(Event.Deadline deadline, Datum.Unit unit) {
        Verb verb = unit.origin().verb();
        return verb == Verb.INCRBY
                || verb == Verb.PFADD
                || !(deadline.isOfSet() || verb.type().equals("string"));
    }

    /// The deleted increments of a sum do not stand for the rest of it.
    private boolean has(List<Datum> seen, Datum.Unit unit) {
        return seen.stream().anyMatch(datum -> datum.unit().equals(unit) && data.contains(datum));
    }

    private static void replace(List<Event.Deadline> deadlines, Event.Deadline next) {
        deadlines.removeIf(deadline -> next.step().hasSeen(deadline.step()));
        deadlines.add(next);
    }

    private static long latestOf(List<Event.Deadline> deadlines) {
        return deadlines.stream().mapToLong(Event.Deadline::atMillis).max().orElse(View.NEVER);
    }

    long keyTimeOf(Datum datum) {
        return latestOf(ofKey.getOrDefault(datum.unit(), List.of()));
    }

    /// Returns whether a deadline of the datum has passed, even if a concurrent one keeps it alive.
    boolean hasPassedFor(Datum datum, long millis) {
        return ofKey.getOrDefault(datum.unit(), List.of()).stream()
                .anyMatch(deadline -> !deadline.isOfSet() && deadline.atMillis() <= millis);
    }

    /// Returns the deadlines of the key that apply to some of the data.
    List<Event.Deadline> deadlinesOf(List<Datum> data) {
        return data.stream()
                .flatMap(datum -> ofKey.getOrDefault(datum.unit(), List.of()).stream())
                .distinct()
                .toList();
    }

    long fieldTimeOf(Datum datum) {
        return latestOf(ofField.getOrDefault(datum.unit(), List.of()));
    }

    /// Returns since when the series runs that a new `EXPIRE` continues.
    long seriesMillisAt(long millis) {
        return currentAt(Integer.MAX_VALUE, _ -> true).stream()
                .filter(deadline -> deadline.atMillis() > millis)
                .mapToLong(Event.Deadline::seriesMillis)
                .min()
                .orElse(millis);
    }
}
