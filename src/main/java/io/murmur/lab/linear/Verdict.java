package io.murmur.lab.linear;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of checking a history for linearizability.
public sealed interface Verdict {

    /// The history is linearizable: some order gives every client the reply that it received.
    record Linearizable() implements Verdict {

        @Override
        public String toString() {
            return "right: there is an order that gives every client its answer";
        }
    }

    /// The history is not linearizable.
    ///
    /// @param counterexample the smallest counterexample found, in the order in which its operations were sent
    /// @param failingOperation the operation whose reply fits no order
    /// @param possibleStates the values that the keys of `failingOperation` could have had at that time
    /// @param fittingPredecessor an operation after which `failingOperation` would have fitted, or null. It is
    ///     often the write of a stale value
    /// @param otherFailingGroups the number of other groups of keys that are not linearizable either
    record NotLinearizable(
            List<Operation> counterexample,
            Operation failingOperation,
            List<String> possibleStates,
            @Nullable Operation fittingPredecessor,
            int otherFailingGroups)
            implements Verdict {

        public NotLinearizable {
            counterexample = List.copyOf(counterexample);
            possibleStates = List.copyOf(possibleStates);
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
