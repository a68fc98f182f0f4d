package io.murmur.sim.spec;

import java.util.ArrayList;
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

    /// The states before the latest one that another region may still show.
    private final List<OneRedis> earlier = new ArrayList<>();

    /// @param first the converged state of the key
    SequentialKey(View first) {
        this.states = List.of(OneRedis.showing(first));
    }

    /// Executes a command or a transaction.
    ///
    /// @param isAllowed tests whether the actual replies fit those of one Redis
    @Nullable
    Mismatch write(List<Command> commands, long startMillis, long endMillis, Predicate<List<String>> isAllowed) {
        earlier.addAll(states);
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
        states = states.stream().filter(showing(startMillis, endMillis, actual)).toList();
        if (!states.isEmpty()) {
            return null;
        }
        View expected = first.viewAt(endMillis);
        return new Mismatch(actual.differenceFrom(expected), expected.toString());
    }

    /// Checks a read in another region, which may show the state after any command.
    @Nullable
    Mismatch readCopy(long startMillis, long endMillis, View actual) {
        return showsLatest(startMillis, endMillis, actual)
                        || earlier.stream().anyMatch(showing(startMillis, endMillis, actual))
                ? null
                : new Mismatch(
                        "a state that the key has not had",
                        "a state up to " + states.getFirst().viewAt(endMillis));
    }

    boolean showsLatest(long startMillis, long endMillis, View actual) {
        return states.stream().anyMatch(showing(startMillis, endMillis, actual));
    }

    void forgetEarlierStates() {
        earlier.clear();
    }

    private static Predicate<OneRedis> showing(long startMillis, long endMillis, View actual) {
        return state -> state.viewAt(startMillis).equals(actual)
                || state.viewAt(endMillis).equals(actual);
    }
}
