package io.murmur.machine;

/// The actions that a [Decider] can request, as values. [Outputs#runAll] executes them.
///
/// @param <A> type of the answers
public sealed interface Output<A> {

    /// Send `message` to `to`. It may be lost, delayed, duplicated or reordered.
    ///
    /// @param waitsMillis how long the message is of use; [Outputs#NO_DEADLINE] if it must be handled however
    ///     late
    record Send<A>(NodeId to, Message message, int waitsMillis) implements Output<A> {

        public Send(NodeId to, Message message) {
            this(to, message, Outputs.NO_DEADLINE);
        }
    }

    /// Answer the request with this `correlation`.
    record Answer<A>(long correlation, A answer) implements Output<A> {}

    /// Notify listeners on this node, such as metrics and the log.
    record Publish<A>(Message event) implements Output<A> {}
}
