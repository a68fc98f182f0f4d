package io.murmur.load.faults;

import io.murmur.resp.Request;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One step of a client: a single command or a transaction.
///
/// @param watched a key to `WATCH` and `GET` before the transaction, whose first command reads it again; null for
///     none
/// @param isTransaction whether the commands are sent between `MULTI` and `EXEC`
/// @param commands the words of each command
record Step(KeyFamily family, @Nullable String watched, boolean isTransaction, List<List<String>> commands) {

    private static final Set<String> FOR_ONCE = Set.of("APPEND", "INCR");

    List<Request> requests() {
        return commands.stream()
                .map(words -> Request.of(words.toArray(String[]::new)))
                .toList();
    }

    /// Returns whether the step must not be applied twice, and can be retried with an operation id.
    boolean isForOnce() {
        return !isTransaction && FOR_ONCE.contains(commands.getFirst().getFirst());
    }
}
