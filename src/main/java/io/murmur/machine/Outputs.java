package io.murmur.machine;

import java.util.List;

/// Executes the actions that a protocol requests: sending, answering, notifying. Not thread-safe.
///
/// Each call is executed, or passed on for execution, before it returns. An instance is valid for one step and
/// may be reused for the next, so a step need not allocate anything. There are no timers: protocols are told
/// regularly that time has passed.
///
/// @param <A> type of the answers
public interface Outputs<A> {

    /// For a message that must be handled however late it arrives.
    int NO_DEADLINE = -1;

    /// Sends a message that must be handled however late it arrives.
    default void send(NodeId to, Message message) {
        send(to, message, NO_DEADLINE);
    }

    /// Sends a message that is of no use after `waitsMillis`, measured by the receiver. It may be lost without
    /// notice.
    void send(NodeId to, Message message, int waitsMillis);

    /// Answers the request with this `correlation`.
    default void answer(long correlation, A answer) {
        throw new InvariantViolation("nobody asks this protocol, which answers " + answer);
    }

    /// Notifies listeners on this node.
    default void publish(Message event) {
        throw new InvariantViolation("this protocol has nothing to publish, not " + event);
    }

    /// Executes the outputs of a [Decider] in order.
    default void runAll(List<Output<A>> outputs) {
        for (Output<A> output : outputs) {
            switch (output) {
                case Output.Send<A>(var to, var message, var waitsMillis) -> send(to, message, waitsMillis);
                case Output.Answer<A>(var correlation, var answer) -> answer(correlation, answer);
                case Output.Publish<A>(var event) -> publish(event);
            }
        }
    }
}
