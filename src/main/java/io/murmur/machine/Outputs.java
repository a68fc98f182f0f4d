package io.murmur.machine;

import java.util.List;

/// Executes the actions that a protocol requests: sending messages, replying and notifying. Not thread-safe.
///
/// Each call is executed, or passed on for execution, before it returns. An instance is valid for one step and may be
/// reused for the next, so a step need not allocate anything. There are no timers. Protocols receive periodic ticks
/// instead.
///
/// @param <A> the type of the replies
public interface Outputs<A> {

    /// The timeout of a message that must be handled however late it arrives.
    int NO_DEADLINE = -1;

    /// Sends a message that must be handled however late it arrives.
    default void send(NodeId to, Message message) {
        send(to, message, NO_DEADLINE);
    }

    /// Sends a message that is useless after `timeoutMillis`, as measured by the receiver. The message may be lost
    /// without notice.
    void send(NodeId to, Message message, int timeoutMillis);

    /// Replies to the request with this `correlation`.
    default void answer(long correlation, A answer) {
        throw new InvariantViolation("this protocol takes no requests, but replied " + answer);
    }

    /// Notifies listeners on this node.
    default void publish(Message event) {
        throw new InvariantViolation("this protocol has no listeners, but published " + event);
    }

    /// Executes the outputs of a [Decider] in order.
    default void runAll(List<Output<A>> outputs) {
        for (Output<A> output : outputs) {
            switch (output) {
                case Output.Send<A>(var to, var message, var timeoutMillis) -> send(to, message, timeoutMillis);
                case Output.Answer<A>(var correlation, var answer) -> answer(correlation, answer);
                case Output.Publish<A>(var event) -> publish(event);
            }
        }
    }
}
