package io.murmur.linear;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of checking a history for linearizability.
public sealed interface Verdict {

    /// The history is linearizable: some order gives every client the reply that it received.
    record Right() implements Verdict {

        @Override
        public String toString() {
            return "right: there is an order that gives every client its answer";
        }
    }

    /// The history is not linearizable.
    ///
    /// @param stretch the smallest counterexample found, in the order in which its operations were sent
    /// @param last the operation whose reply fits no order
    /// @param possible the values that the keys of `last` could have had at that time
    /// @param fitting an operation after which `last` would have fitted, or null. It is often the write of a stale
    ///     value
    /// @param mistakes the number of other groups of keys that are not linearizable either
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

    /// The checker could not decide.
    ///
    /// @param reasons a message for each group of keys that stayed undecided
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
