package io.murmur.linear;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;

/// One operation as its client saw it. All times of a history come from one clock.
///
/// @param commands one command, or those of a transaction
/// @param isTransaction whether it was a `MULTI`, which is answered with a list
/// @param sentNanos before the request was sent
public record Operation(String client, List<Request> commands, boolean isTransaction, long sentNanos, Outcome outcome) {

    /// What became of an operation.
    public sealed interface Outcome {

        /// It took effect before the answer came.
        ///
        /// @param nanos after the answer had come
        record Answered(long nanos, Reply answer) implements Outcome {}

        /// It may have taken effect at any time after it was sent, or may still do so, or never.
        record Unanswered() implements Outcome {}

        /// It certainly took no effect.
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

    /// A single command.
    public static Operation single(String client, long sentNanos, Outcome outcome, String... command) {
        return new Operation(client, List.of(Request.of(command)), false, sentNanos, outcome);
    }

    /// A `MULTI` with its commands.
    public static Operation transaction(String client, long sentNanos, Outcome outcome, Request... commands) {
        return new Operation(client, Arrays.asList(commands), true, sentNanos, outcome);
    }

    /// The same operation with another outcome.
    public Operation with(Outcome other) {
        return new Operation(client, commands, isTransaction, sentNanos, other);
    }

    /// When the answer came; the greatest number if none did.
    public long endNanos() {
        return outcome instanceof Outcome.Answered answered ? answered.nanos() : Long.MAX_VALUE;
    }

    public boolean isAnswered() {
        return outcome instanceof Outcome.Answered;
    }
}
