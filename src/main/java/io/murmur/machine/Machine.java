package io.murmur.machine;

/// A protocol as a state machine whose state is lost when the process ends. [Decider] is the persistent counterpart.
///
/// @param <I> the sealed type of its inputs
/// @param <A> the sealed type of its replies
public interface Machine<I, A> {

    /// Handles one input. Deterministic: the same inputs at the same times lead to the same outputs in the same order.
    void on(I input, Now now, Outputs<A> out);
}
