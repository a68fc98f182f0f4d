package io.murmur.machine;

/// A protocol whose state is lost with the process.
///
/// @param <I> its inputs, a sealed type
/// @param <A> its answers, a sealed type
public interface Machine<I, A> {

    /// Handles one input. Deterministic: the same inputs at the same times lead to the same outputs in the same order.
    void on(I input, Now now, Outputs<A> out);
}
