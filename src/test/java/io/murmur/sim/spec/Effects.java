package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides the [Event] of a command that succeeds at a replica.
///
/// - `SET`, `DEL` and the removal of the last element remove all data that the replica has, even expired and hidden
///   ones. That removal may also leave the expired ones to a concurrent renewal.
/// - A write of an element replaces the data of that name, and no others.
/// - A removal of other elements also removes the hidden data that would show otherwise.
/// - A `PERSIST` that replies 0 does nothing.
/// - An increment removes nothing. It continues the sum of its writer, unless the writer knows a passed time of it.
///   A sum counts as made when it began, so all of it expires at a time that its writer did not know.
///
/// @param hasRows whether a collection may be large
record Effects(Step step, Replica replica, boolean hasRows, Choices choices) {
    private static final List<String> TYPES_WITH_ROWS = List.of("set", "hash", "zset");

    Event event() {
        View view = replica.view();
        Command command = step.command();
        return switch (step.verb()) {
            case SET, SET_TEXT -> set(View.NEVER);
            case SET_PXAT -> set(command.atMillis());
            case SET_KEEPTTL -> set(view.expiresAt());
            case SET_NX -> view.exists() ? nothing() : set(View.NEVER);
            case DEL -> view.exists() || !choices.deviates(Choices.Corner.REMOVED_EXPIRED_DATA) ? delete() : nothing();
            case GETDEL -> view.exists() ? delete() : nothing();
            case PEXPIREAT, HPEXPIREAT -> view.exists() ? expire(command.atMillis()) : nothing();
            case PERSIST -> view.expiresAt() == View.NEVER ? nothing() : expire(View.NEVER);
            case INCRBY -> add(List.of(increment("")), List.of());
            case HINCRBY, ZINCRBY -> add(List.of(increment(command.names().getFirst())), List.of());
            case LPUSH, RPUSH -> add(List.of(new Datum(step, "", step)), List.of());
            case PFADD, SADD, HSET, ZADD -> put(command.names());
            case ZADD_GT, ZADD_LT ->
                put(command.names().stream().filter(this::improvesScore).toList());
            case SREM, HDEL, ZREM ->
                remove(named(replica.data(), command.names()).stream()
                        .filter(this::isRemoved)
                        .toList());
            case LPOP ->
                remove(Replica.inListOrder(named(replica.shown(), List.of(""))).stream()
                        .limit(1)
                        .toList());
            case PEXPIREAT_GT, INCRBYFLOAT, HPERSIST ->
                throw new IllegalArgumentException(step.verb() + " is specified only without overlap");
        };
    }

    Event nothing() {
        return event(List.of(), List.of(), Event.Clearing.NONE, null);
    }

    private Event set(long atMillis) {
        return event(
                List.of(new Datum(step, "", step)),
                replica.data(),
                Event.Clearing.SET,
                new Event.Deadline(step, atMillis, step.millis()));
    }

    private Event delete() {
        return event(List.of(), replica.data(), Event.Clearing.DELETE, null);
    }

    private Event expire(long atMillis) {
        var deadline = new Event.Deadline(step, atMillis, replica.lifetimes().seriesMillisAt(step.millis()));
        List<Datum> expired = named(replica.data(), step.command().names()).stream()
                .filter(datum -> deadline.isOfFields()
                        && replica.view().entries().containsKey(datum.name())
                        && replica.lifetimes().fieldTimeOf(datum) <= step.millis())
                .toList();
        boolean drops = !expired.isEmpty() && choices.deviates(Choices.Corner.EXPIRED_VALUE_OF_FIELD);
        return event(List.of(), drops ? expired : List.of(), Event.Clearing.NONE, deadline);
    }

    private Datum increment(String name) {
        Step origin = named(replica.shown(), List.of(name)).reversed().stream()
                .filter(datum -> datum.isIncrement() && datum.step().replica() == step.replica())
                .findFirst()
                .filter(sum -> !replica.lifetimes().hasPassedFor(sum, step.millis()))
                .map(Datum::origin)
                .orElse(step);
        return new Datum(step, name, origin);
    }

    private boolean improvesScore(String name) {
        String score = replica.view().entries().get(name);
        int direction = step.verb() == Verb.ZADD_GT ? 1 : -1;
        return score == null || direction * (step.command().number() - Long.parseLong(score)) > 0;
    }

    private Event put(List<String> names) {
        return names.isEmpty()
                ? nothing()
                : add(names.stream().map(name -> new Datum(step, name, step)).toList(), named(replica.data(), names));
    }

    private Event add(List<Datum> added, List<Datum> replaced) {
        List<Datum> all = new ArrayList<>(added);
        if (hasRows && TYPES_WITH_ROWS.contains(step.verb().type())) {
            all.add(new Datum(step, Datum.ROWS, step));
        }
        return event(all, replaced, Event.Clearing.UNUSED, null);
    }

    private boolean isRemoved(Datum named) {
        return replica.view().entries().containsKey(named.name())
                || choices.deviates(Choices.Corner.REMOVED_EXPIRED_DATA);
    }

    private Event remove(List<Datum> removed) {
        boolean empties = replica.view().exists()
                && replica.shown().stream()
                        .filter(datum -> datum.type().equals(step.verb().type()) && !datum.isRows())
                        .allMatch(removed::contains);
        if (!empties) {
            return event(List.of(), withUncovered(removed), Event.Clearing.NONE, null);
        }
        List<Datum> visible = replica.data().stream()
                .filter(datum -> replica.shown().contains(datum) || removed.contains(datum))
                .toList();
        return visible.size() < replica.data().size() && choices.deviates(Choices.Corner.REMOVED_EXPIRED_DATA)
                ? event(List.of(), visible, Event.Clearing.DELETE, null)
                : delete();
    }

    /// Adds the hidden data, if they would otherwise be newer than the elements that are left.
    private List<Datum> withUncovered(List<Datum> removed) {
        List<Datum> withRows = replica.shown().stream()
                .filter(datum -> !removed.contains(datum))
                .toList();
        List<Datum> left = withRows.stream().filter(datum -> !datum.isRows()).toList();
        String type = step.verb().type();
        boolean uncovers =
                !left.isEmpty() && !Replica.typeOf(left, withRows, choices).equals(type);
        return Stream.concat(
                        removed.stream(),
                        left.stream().filter(datum -> uncovers && !datum.type().equals(type)))
                .toList();
    }

    private List<Datum> named(List<Datum> data, List<String> names) {
        return data.stream()
                .filter(datum -> datum.type().equals(step.verb().type()) && names.contains(datum.name()))
                .toList();
    }

    private Event event(
            List<Datum> added, List<Datum> removed, Event.Clearing clearing, Event.@Nullable Deadline deadline) {
        List<Datum> expired = new ArrayList<>(replica.data());
        expired.removeAll(replica.shown());
        return new Event(
                step,
                added,
                removed,
                clearing,
                deadline,
                replica.shown(),
                expired,
                replica.deadlinesInUse(),
                replica.lifetimes().seriesMillisAt(step.millis()));
    }
}
