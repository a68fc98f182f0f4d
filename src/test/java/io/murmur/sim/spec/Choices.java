package io.murmur.sim.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Enumerates the results of a function that may decide either way at each [Corner].
final class Choices {
    /// The cases in which the guarantees allow two results.
    enum Corner {
        /// An unbroken series of renewals counts as running from the first one, because anything else needs unbounded
        /// state. So it may extend an unseen addition that has expired since then.
        SERIES_OF_RENEWALS,

        /// Two sides continue one series. One shortens it, and that time passes before the other's last
        /// renewal. Earlier renewals are forgotten, so an unseen addition may expire although one was in time.
        SHORTENED_SERIES,

        /// A `SET` has removed a deadline, or a delete has removed a pending one. For unseen additions, it may count as
        /// never issued ([ForgottenDeadlines]).
        REMOVED_TIME,

        /// Likewise for a time that has passed, but is not the last at which the key ended for a later delete or
        /// `EXPIRE`.
        EARLIER_PASSED_TIME,

        /// An `EXPIRE` has seen only increments of a sum that a delete or `SET` has removed. It may count as having
        /// seen the rest, because readers know only where that can begin at the earliest.
        REST_OF_SUM,

        /// An addition had expired at the replica of an `EXPIRE`, but a concurrent renewal kept it alive.
        EXPIRED_ONLY_THERE,

        /// A removal or a delete finds no data but expired ones, or the last removal leaves such data.
        REMOVED_EXPIRED_DATA,

        /// An `HEXPIRE` drops a concurrent value of its field that had expired, although another `HEXPIRE` has renewed
        /// it.
        EXPIRED_VALUE_OF_FIELD,

        /// The rows of one writer since its last expiry count like one value that was made at its latest addition.
        ROWS_OF_WRITER,

        /// That value also decides the type of the key, even if the element of that addition has been removed.
        TYPE_OF_ROWS,

        /// A renewal that keeps some of these rows keeps them all. Separating them would take work for each row.
        RENEWED_ROWS
    }

    private final List<Boolean> decisions = new ArrayList<>();
    private final Set<Corner> met;
    private int next;

    private Choices(Set<Corner> met) {
        this.met = met;
    }

    /// Returns all results lazily, beginning with the one in which no corner deviates from the general rules.
    ///
    /// @param met receives the corners that were met
    static <T> Stream<T> all(Set<Corner> met, Function<Choices, T> function) {
        return Stream.iterate(new Choices(met), Objects::nonNull, choices -> choices.advance() ? choices : null)
                .map(function);
    }

    /// Returns whether the result deviates from the general rules at this corner.
    boolean deviates(Corner corner) {
        met.add(corner);
        if (next == decisions.size()) {
            decisions.add(false);
        }
        return decisions.get(next++);
    }

    private boolean advance() {
        next = 0;
        int last = decisions.lastIndexOf(false);
        if (last >= 0) {
            decisions.subList(last, decisions.size()).clear();
            decisions.add(true);
        }
        return last >= 0;
    }
}
