package io.murmur.linear;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is known of a history.
public sealed interface Verdict {

    /// There is an order that gives every client its answer.
    record Right() implements Verdict {

        @Override
        public String toString() {
            return "right: there is an order that gives every client its answer";
        }
    }

    /// There is no such order.
    ///
    /// @param stretch the fewest operations found that show it, in the order in which they were sent
    /// @param last the one of them whose answer fits nowhere
    /// @param possible what the keys of `last` may have held by then
    /// @param fitting after which `last` would have fitted: often the one that wrote an old value; null if there is
    ///     none
    /// @param mistakes number of other groups of keys that are wrong, too
    record Wrong(
            List<Operation> stretch,
            Operation last,
            List<String> possible,
            @Nullable Operation fitting,
            int mistakes) implements Verdict {

        public Wrong {
            stretch = List.copyOf(stretch);
            possible = List.copyOf(possible);
        }

        @Override
        public String toString() {
            return WrongText.of(this);
        }
    }

    /// Neither is known.
    ///
    /// @param reasons a sentence for each group of keys that was given up
    record Undecided(List<String> reasons) implements Verdict {

        public Undecided {
            reasons = List.copyOf(reasons);
        }

        @Override
        public String toString() {
            return "undecided:\n  " + String.join("\n  ", reasons);
        }
    }
}
