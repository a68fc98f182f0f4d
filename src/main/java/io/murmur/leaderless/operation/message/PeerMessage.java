package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Messages between coordinators of different nodes.
public sealed interface PeerMessage extends Message {

    /// Execute an operation for the sender, which cannot do it itself.
    ///
    /// @param serial identifies the message, so that a duplicate is recognised
    /// @param timeoutMillis how long the sender waits, as a duration
    /// @param isDetailed whether the reply should contain a latency breakdown
    record Forward(long correlation, Serial serial, ClientOperation operation, long timeoutMillis, boolean isDetailed)
            implements PeerMessage {

        public Forward(long correlation, Serial serial, ClientOperation operation, long timeoutMillis) {
            this(correlation, serial, operation, timeoutMillis, false);
        }

        /// The same message for another replica, with a shorter timeout.
        public Forward within(long millis) {
            return new Forward(correlation, serial, operation, millis, isDetailed);
        }
    }

    /// Identifies a forwarded operation.
    ///
    /// @param stream random for each start of the sending coordinator
    /// @param number counts from 0
    record Serial(long stream, long number) {}

    /// The result of a [Forward].
    ///
    /// @param path the spans of the operation at the executing node and beyond
    /// @param isDetailed whether the spans are sent; otherwise only their sum is, in the timing of the frame
    /// @param endedNanos when the last span ends, in monotonic time of the executing node; not sent
    record Forwarded(long correlation, Outcome outcome, List<Span> path, boolean isDetailed, long endedNanos)
            implements PeerMessage {

        public Forwarded {
            path = List.copyOf(path);
        }

        /// For an operation that took no time.
        public Forwarded(long correlation, Outcome outcome) {
            this(correlation, outcome, List.of(), false, 0);
        }
    }
}
