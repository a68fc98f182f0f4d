package io.murmur.sim.spec;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// G11: commands that do not overlap behave as on one Redis. That covers replies, contents and expiry times.
///
/// A command takes effect at some moment between its start and its end. If the key expires in between, both results
/// are possible until a reply excludes one.
final class SequentialKey {
    private List<OneRedis> states;

    /// @param first the converged state of the key
    SequentialKey(View first) {
        this.states = List.of(OneRedis.showing(first));
    }

    /// Executes a command or a transaction.
    ///
    /// @param isAllowed tests whether the actual replies fit those of one Redis
    @Nullable
    Mismatch write(List<Command> commands, long startMillis, long endMillis, Predicate<List<String>> isAllowed) {
        List<OneRedis.Result> results = states.stream()
                .flatMap(state -> Stream.of(state.run(commands, startMillis), state.run(commands, endMillis)))
                .toList();
        states = results.stream()
                .filter(result -> isAllowed.test(result.replies()))
                .map(OneRedis.Result::after)
                .distinct()
                .toList();
        return states.isEmpty()
                ? new Mismatch(
                        Mismatch.WRONG_REPLY
                                + (commands.size() > 1
                                        ? "EXEC"
                                        : commands.getFirst().verb()),
                        results.getFirst().replies().toString())
                : null;
    }

    @Nullable
    Mismatch read(long startMillis, long endMillis, View actual) {
        OneRedis first = states.getFirst();
        states = states.stream()
                .filter(state -> state.viewAt(startMillis).equals(actual)
                        || state.viewAt(endMillis).equals(actual))
                .toList();
        if (!states.isEmpty()) {
            return null;
        }
        View expected = first.viewAt(endMillis);
        return new Mismatch(actual.differenceFrom(expected), expected.toString());
    }
}
