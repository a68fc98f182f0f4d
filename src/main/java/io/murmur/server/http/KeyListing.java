package io.murmur.server.http;

import io.murmur.machine.Key;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Lists the keys of the whole cluster for the dashboard. The `report` package implements this interface.
/// Thread-safe.
public interface KeyListing {

    /// A position among the keys of a database, which are sorted by partition and by unsigned hash.
    record Position(int partition, long hash) {

        public static final Position START = new Position(0, 0);
    }

    /// The result of [#list].
    sealed interface Result {}

    /// The next keys that match. A page can be empty although more keys follow.
    ///
    /// @param examined the number of keys that were compared with the pattern
    /// @param next the position of the next page; null if this is the last one
    record Page(List<Key> keys, int examined, @Nullable Position next) implements Result {
        public Page {
            keys = List.copyOf(keys);
        }
    }

    /// The partition at which the page would begin could not be listed.
    record Unavailable(int partition) implements Result {}

    /// The pattern takes too long to match.
    record TooComplex() implements Result {}

    /// Returns the page that begins at a position. Does not block.
    ///
    /// @param pattern a pattern as in `SCAN`
    CompletionStage<Result> list(int database, String pattern, Position from);
}
