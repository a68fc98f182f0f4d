package io.murmur.sim.execution;

import io.murmur.leaderless.value.change.Mutation;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One Redis command of the workload, with what it does.
///
/// @param effect the name under which the coverage of such commands is counted
/// @param keys the keys that the command names. It changes only the first.
/// @param plain the same change as a plain write, or null if only the engine can execute the command
/// @param possible what the command may have done if its reply is unknown
/// @param actual returns what the command has done, given a reply that is not an error
record SimCommand(
        String effect,
        List<WorkloadKey> keys,
        List<String> words,
        @Nullable Mutation plain,
        List<Step> possible,
        Function<Reply, List<Step>> actual) {

    record Step(Cell cell, Action action) {}

    /// Returns a command that does the same whatever it replies.
    ///
    /// @param line the command, with `%s` in place of the key
    static SimCommand of(String effect, WorkloadKey key, String line, List<Step> steps) {
        List<String> words = List.of(line.replace("%s", key.name()).split(" "));
        return new SimCommand(effect, List.of(key), words, null, steps, _ -> steps);
    }

    SimCommand orPlain(@Nullable Mutation mutation) {
        return new SimCommand(effect, keys, words, mutation, possible, actual);
    }

    SimCommand replying(Function<Reply, List<Step>> byReply) {
        return new SimCommand(effect, keys, words, plain, possible, byReply);
    }

    SimCommand reading(WorkloadKey source) {
        return new SimCommand(effect, List.of(keys.getFirst(), source), words, plain, possible, actual);
    }

    /// Returns the same command, for which a reply of 0 or less means that it did nothing.
    SimCommand ifPositive() {
        return replying(reply -> isPositive(reply) ? possible : List.of());
    }

    private static boolean isPositive(Reply reply) {
        return reply instanceof Reply.Array(var elements)
                ? isPositive(elements.getFirst())
                : reply instanceof Reply.Int(var number) && number > 0;
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
