package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The specification of one key with `conflict = siblings`. It takes the commands, with what each had seen and when it
/// ran, and gives what a reader must see at a given time.
///
/// A command gets the reply that one Redis would give for what its [Replica] shows, and then has its [Effects]. Where
/// the guarantees allow two results ([Choices.Corner]), both are followed until a reply excludes one.
final class ConcurrentKey {
    private final boolean hasRows;
    private final Set<Choices.Corner> corners = EnumSet.noneOf(Choices.Corner.class);

    /// The possible histories. Each has one event for each command.
    private Histories histories = Histories.initial();

    private record Result(List<Event> history, String reply) {}

    /// @param hasRows whether a collection may be large
    ConcurrentKey(boolean hasRows) {
        this.hasRows = hasRows;
    }

    /// Returns the corners that the history has met.
    Set<Choices.Corner> corners() {
        return corners;
    }

    /// Adds the next command, and checks its reply.
    @Nullable
    Mismatch write(Step step, String reply) {
        Histories fitting = histories.then(history -> resultsOf(history, step)
                .filter(result -> result.reply().equals(reply))
                .map(Result::history));
        if (!fitting.isEmpty()) {
            histories = fitting;
            return null;
        }
        return new Mismatch(
                Mismatch.WRONG_REPLY + step.verb(),
                anyOf(histories.stream()
                        .flatMap(history -> resultsOf(history, step))
                        .map(Result::reply)));
    }

    private Stream<Result> resultsOf(List<Event> history, Step step) {
        return Choices.all(corners, choices -> execute(history, step, choices));
    }

    private Result execute(List<Event> history, Step step, Choices choices) {
        Replica replica = replicaOf(history, step.seen(), step.millis(), choices);
        String reply = OneRedis.showing(replica.view())
                .run(List.of(step.command()), step.millis())
                .replies()
                .getFirst();
        var effects = new Effects(step, replica, hasRows, choices);
        List<Event> longer = new ArrayList<>(history);
        longer.add(OneRedis.isError(reply) ? effects.nothing() : effects.event());
        return new Result(longer, reply);
    }

    /// Checks what a reader sees.
    ///
    /// @param seen a bit for the index of each command that its replica has
    @Nullable
    Mismatch read(long seen, long millis, View actual) {
        Histories fitting = histories.then(history ->
                viewsOf(history, seen, millis).anyMatch(actual::equals) ? Stream.of(history) : Stream.empty());
        if (!fitting.isEmpty()) {
            histories = fitting;
            return null;
        }
        List<View> allowed = viewsAt(seen, millis);
        return new Mismatch(actual.differenceFrom(allowed.getFirst()), anyOf(allowed.stream()));
    }

    /// Returns the views that a reader may get.
    List<View> viewsAt(long seen, long millis) {
        return histories.stream()
                .flatMap(history -> viewsOf(history, seen, millis))
                .toList();
    }

    private Stream<View> viewsOf(List<Event> history, long seen, long millis) {
        return Choices.all(
                corners, choices -> replicaOf(history, seen, millis, choices).view());
    }

    private static Replica replicaOf(List<Event> history, long seen, long millis, Choices choices) {
        return new Replica(
                history.stream().filter(event -> event.step().isIn(seen)).toList(), millis, choices);
    }

    static String anyOf(Stream<?> results) {
        return results.map(Object::toString).distinct().collect(Collectors.joining(" or "));
    }
}
