package io.murmur.machine;

/// The actions that a [Decider] can request, as values. [Outputs#runAll] executes them.
///
/// @param <A> the type of the replies
public sealed interface Output<A> {

    /// Sends `message` to the node `to`. The message may be lost, delayed, duplicated or reordered.
    ///
    /// @param timeoutMillis the time after which the message is useless; [Outputs#NO_DEADLINE] if it must be
    ///     handled however late it arrives
    record Send<A>(NodeId to, Message message, int timeoutMillis) implements Output<A> {

        public Send(NodeId to, Message message) {
            this(to, message, Outputs.NO_DEADLINE);
        }
    }

    /// Replies to the request with this `correlation`.
    record Answer<A>(long correlation, A answer) implements Output<A> {}

    /// Notifies listeners on this node, such as metrics and the log.
    record Publish<A>(Message event) implements Output<A> {}
}
