package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import org.jspecify.annotations.Nullable;

/// The result of a [Call].
///
/// @param reply the server's reply. For a failed call, it is the last error, or [Reply#NULL] if there was none
/// @param reason a message that explains the failure. It is empty for [Kind#ANSWERED]
/// @param link the connection of the last attempt, or null if there was no attempt
/// @param trace the `operations` that `KV.DELAYS` reported, or null if there are none
/// @param session the new session token, or null if there is none
/// @param retry the identity with which a write of unknown outcome can be retried, or null if it cannot be retried
public record Outcome(
        Kind kind,
        Reply reply,
        String reason,
        @Nullable Link link,
        int attempts,
        @Nullable Reply trace,
        @Nullable String session,
        @Nullable Identity retry) {

    /// Whether a call succeeded, was not executed, or has an unknown outcome.
    public enum Kind {
        ANSWERED,
        NOT_EXECUTED,
        UNKNOWN
    }

    /// Returns the outcome of a call that was never sent.
    public static Outcome refused(String reason) {
        return new Outcome(Kind.NOT_EXECUTED, Reply.NULL, reason, null, 0, null, null, null);
    }
}
