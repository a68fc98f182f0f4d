package io.murmur.lab.linear;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;

/// One operation as its client saw it. All times of a history must come from the same clock.
///
/// @param commands a single command, or the commands of a transaction
/// @param isTransaction whether the operation is a `MULTI` transaction, whose reply is a list
/// @param sentNanos a time taken before the request was sent
public record Operation(String client, List<Request> commands, boolean isTransaction, long sentNanos, Outcome outcome) {

    /// The result of an operation.
    public sealed interface Outcome {

        /// The operation took effect before its reply arrived.
        ///
        /// @param nanos a time taken after the reply arrived
        record Answered(long nanos, Reply answer) implements Outcome {}

        /// The outcome is unknown. The operation may take effect at any time after it was sent, or never.
        record Unanswered() implements Outcome {}

        /// The operation was certainly not executed.
        record Refused() implements Outcome {}
    }

    public Operation {
        commands = List.copyOf(commands);
        if (commands.isEmpty() || (commands.size() > 1 && !isTransaction)) {
            throw new IllegalArgumentException("an operation is one command, or a transaction of some");
        }
        if (outcome instanceof Outcome.Answered answered && answered.nanos() < sentNanos) {
            throw new IllegalArgumentException("the answer came before the operation was sent");
        }
    }

    /// Creates an operation of a single command.
    public static Operation single(String client, long sentNanos, Outcome outcome, String... command) {
        return new Operation(client, List.of(Request.of(command)), false, sentNanos, outcome);
    }

    /// Creates a `MULTI` transaction.
    public static Operation transaction(String client, long sentNanos, Outcome outcome, Request... commands) {
        return new Operation(client, Arrays.asList(commands), true, sentNanos, outcome);
    }

    /// Returns this operation with another outcome.
    public Operation withOutcome(Outcome newOutcome) {
        return new Operation(client, commands, isTransaction, sentNanos, newOutcome);
    }

    /// Returns the time of the reply, or `Long.MAX_VALUE` if there was none.
    public long endNanos() {
        return outcome instanceof Outcome.Answered answered ? answered.nanos() : Long.MAX_VALUE;
    }

    public boolean isAnswered() {
        return outcome instanceof Outcome.Answered;
    }
}
