package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.trace.Span;
import java.util.List;

/// A message between the coordinators of two nodes.
public sealed interface PeerMessage extends Message {

    /// Asks the receiver to execute an operation on behalf of the sender.
    ///
    /// @param serial identifies the message, so that the receiver can detect a duplicate
    /// @param timeoutMillis how long the sender waits for the result
    /// @param isDetailed whether the reply should contain a latency breakdown
    record Forward(long correlation, Serial serial, ClientOperation operation, long timeoutMillis, boolean isDetailed)
            implements PeerMessage {

        public Forward(long correlation, Serial serial, ClientOperation operation, long timeoutMillis) {
            this(correlation, serial, operation, timeoutMillis, false);
        }

        /// Returns a copy of this message with the given timeout. Each further replica that is asked has less time
        /// left.
        public Forward withTimeout(long millis) {
            return new Forward(correlation, serial, operation, millis, isDetailed);
        }
    }

    /// Identifies a forwarded operation.
    ///
    /// @param stream a random number that changes with each start of the sending coordinator
    /// @param number the position of the message in the stream, starting at 0
    record Serial(long stream, long number) {}

    /// The result of a [Forward].
    ///
    /// @param path the trace spans of the operation on the executing node and on the replicas that it asked
    /// @param isDetailed whether the spans are sent. Otherwise only their sum is sent, as part of the frame's
    ///     timing
    /// @param endedNanos when the last span ends, on the monotonic clock of the executing node. This field is not
    ///     sent
    record Forwarded(long correlation, Outcome outcome, List<Span> path, boolean isDetailed, long endedNanos)
            implements PeerMessage {

        public Forwarded {
            path = List.copyOf(path);
        }

        /// Creates a result without timing information.
        public Forwarded(long correlation, Outcome outcome) {
            this(correlation, outcome, List.of(), false, 0);
        }
    }
}
