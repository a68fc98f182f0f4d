package io.murmur.load.raft;

import io.murmur.resp.Request;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a client does next.
///
/// @param watched a key to `WATCH` and `GET` before the transaction, whose first command reads it again; null for
///     none
/// @param isTransaction whether the commands go between `MULTI` and `EXEC`
/// @param commands the words of each
record Step(KeyFamily family, @Nullable String watched, boolean isTransaction, List<List<String>> commands) {

    private static final Set<String> FOR_ONCE = Set.of("APPEND", "INCR");

    List<Request> requests() {
        return commands.stream()
                .map(words -> Request.of(words.toArray(String[]::new)))
                .toList();
    }

    /// Whether it must not happen twice and can be sent again under an id.
    boolean isForOnce() {
        return !isTransaction && FOR_ONCE.contains(commands.getFirst().getFirst());
    }
}
