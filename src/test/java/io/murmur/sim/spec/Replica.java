package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a replica with some events has at one time, and what it shows. This is the table of concurrent commands in
/// `src/docs/develop/data-types.md`.
///
/// - A datum exists until a command that has seen it removes it. It is shown until it expires ([Lifetimes]).
/// - The newest write decides the type. Data of other types are hidden.
/// - Of concurrent values of a string or an element, the newest is shown, plus all increments.
/// - Concurrent scores are folded in the order of time. `GT` keeps the higher one, and `LT` the lower one.
/// - `TTL` is the latest time of all data that have not expired, including hidden ones.
final class Replica {
    private final List<Datum> data = new ArrayList<>();
    private final List<Datum> shown = new ArrayList<>();

    /// The shown values, and the rows from which some of them have their time.
    private final List<Datum> timing = new ArrayList<>();

    private final Lifetimes lifetimes;
    private final View view;

    /// @param events the events, in the order of time
    Replica(List<Event> events, long millis, Choices choices) {
        for (Event event : events) {
            data.removeAll(event.removed());
            data.addAll(event.added());
        }
        lifetimes = new Lifetimes(events, data, choices);
        long expiresAt = 0;
        for (Datum datum : data) {
            Datum timed = sourceOfTime(datum, events, millis, choices);
            long keyTime = lifetimes.keyTimeOf(timed);
            if (Math.min(keyTime, lifetimes.fieldTimeOf(datum)) > millis) {
                shown.add(datum);
                timing.addAll(datum.isRows() ? List.of() : List.of(datum, timed));
                expiresAt = datum.isRows() ? expiresAt : Math.max(expiresAt, keyTime);
            }
        }
        List<Datum> values = shown.stream().filter(datum -> !datum.isRows()).toList();
        view = values.isEmpty() ? View.ABSENT : viewOf(values, typeOf(values, shown, choices), expiresAt);
    }

    /// Returns all data that nothing has removed, including expired ones.
    List<Datum> data() {
        return data;
    }

    /// Returns the data that have not expired, including hidden ones.
    List<Datum> shown() {
        return shown;
    }

    /// Returns the deadlines of the key that apply to the shown values.
    List<Event.Deadline> deadlinesInUse() {
        return lifetimes.deadlinesOf(timing);
    }

    Lifetimes lifetimes() {
        return lifetimes;
    }

    View view() {
        return view;
    }

    /// Returns the datum itself, or the rows with which it expires.
    private Datum sourceOfTime(Datum datum, List<Event> events, long millis, Choices choices) {
        Datum rows = datum.isRows() ? null : rowsOf(datum, events);
        if (rows == null) {
            return datum;
        }
        long own = lifetimes.keyTimeOf(datum);
        long ofRows = lifetimes.keyTimeOf(rows);
        Datum earlier = longestOfEarlier(rows, events);
        if (earlier != null
                && lifetimes.keyTimeOf(earlier) > Math.max(millis, Math.max(own, ofRows))
                && choices.deviates(Choices.Corner.RENEWED_ROWS)) {
            return earlier;
        }
        boolean differs = ofRows != own && Math.max(own, ofRows) > millis;
        return differs && choices.deviates(Choices.Corner.ROWS_OF_WRITER) ? rows : datum;
    }

    /// Returns the earlier rows of the same writer that live longest. Those that had expired when it added `rows`
    /// count only if it has added more rows after `rows` had expired too.
    private @Nullable Datum longestOfEarlier(Datum rows, List<Event> events) {
        boolean isBetweenOthers = events.stream()
                .anyMatch(event -> event.step().replica() == rows.step().replica()
                        && event.expired().contains(rows)
                        && event.added().stream().anyMatch(Datum::isRows));
        return events.stream()
                .filter(event -> event.added().contains(rows))
                .flatMap(event -> Stream.concat(
                        event.shown().stream(), isBetweenOthers ? event.expired().stream() : Stream.empty()))
                .filter(earlier -> earlier.isRows()
                        && earlier.step().replica() == rows.step().replica()
                        && data.contains(earlier))
                .max(Comparator.comparingLong(lifetimes::keyTimeOf))
                .orElse(null);
    }

    /// Returns the datum that stands for the latest addition of the writer at which `datum` was still shown.
    private @Nullable Datum rowsOf(Datum datum, List<Event> events) {
        return events.reversed().stream()
                .filter(event -> event.step().replica() == datum.step().replica())
                .filter(event -> event.shown().contains(datum) || event.added().contains(datum))
                .flatMap(event -> event.added().stream())
                .filter(rows -> rows.isRows() && rows.type().equals(datum.type()) && data.contains(rows))
                .findFirst()
                .orElse(null);
    }

    /// Returns the type of the key.
    ///
    /// @param values data that have not expired, in the order of time
    /// @param withRows the same with the data that stand for rows
    static String typeOf(List<Datum> values, List<Datum> withRows, Choices choices) {
        String type = typeOf(values);
        String ofRows = typeOf(withRows.stream()
                .filter(datum -> values.stream().map(Datum::type).anyMatch(datum.type()::equals))
                .toList());
        return !ofRows.equals(type) && choices.deviates(Choices.Corner.TYPE_OF_ROWS) ? ofRows : type;
    }

    /// Increments of a `SET` value do not make it newer, because stored keys must keep the type of earlier releases.
    private static String typeOf(List<Datum> values) {
        List<Datum> others = values.stream()
                .filter(datum -> datum.step().verb() != Verb.INCRBY)
                .toList();
        boolean hasSetValue = others.stream().anyMatch(datum -> datum.type().equals("string"));
        return (hasSetValue ? others : values).getLast().type();
    }

    private View viewOf(List<Datum> values, String type, long expiresAt) {
        SortedMap<String, String> entries = new TreeMap<>();
        SortedMap<String, Long> fieldsExpireAt = new TreeMap<>();
        values.stream()
                .filter(datum -> datum.type().equals(type))
                .collect(Collectors.groupingBy(Datum::name))
                .forEach((name, versions) -> {
                    entries.put(name, valueOf(type, versions));
                    fieldsExpireAt.put(name, lifetimes.fieldTimeOf(versions.getLast()));
                });
        fieldsExpireAt.values().removeIf(time -> time == View.NEVER);
        return new View(type, entries, expiresAt, fieldsExpireAt);
    }

    private static String valueOf(String type, List<Datum> versions) {
        if (type.equals("list")) {
            return inListOrder(versions).stream()
                    .map(item -> Long.toString(item.number()))
                    .collect(Collectors.joining(" "));
        } else if (type.equals("set") || type.equals(View.HYPERLOGLOG)) {
            return "";
        }
        Datum base = null;
        long sum = 0;
        for (Datum version : versions) {
            if (version.isIncrement()) {
                sum += version.number();
            } else if (base == null || overrides(version, base)) {
                base = version;
            }
        }
        return base != null && base.step().verb() == Verb.SET_TEXT
                ? "text" + base.number()
                : Long.toString(sum + (base == null ? 0 : base.number()));
    }

    private static boolean overrides(Datum newer, Datum older) {
        Verb verb = newer.step().verb();
        return verb == Verb.ZADD_GT
                ? newer.number() > older.number()
                : verb != Verb.ZADD_LT || newer.number() < older.number();
    }

    /// Sorts the elements of a list. Concurrent pushes are in the order of time.
    static List<Datum> inListOrder(List<Datum> items) {
        return items.stream()
                .sorted(Comparator.comparingInt(item -> (item.step().verb() == Verb.LPUSH ? -1 : 1)
                        * item.step().index()))
                .toList();
    }
}
