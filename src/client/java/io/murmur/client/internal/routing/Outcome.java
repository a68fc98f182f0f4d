package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import org.jspecify.annotations.Nullable;

/// How a call has ended.
///
/// @param reply of the server; for a call that did not succeed, the last error, or the missing value
/// @param reason a sentence; empty for [Kind#ANSWERED]
/// @param link of the last attempt; null if there was none
/// @param trace the `operations` of `KV.DELAYS`; null if there are none
/// @param session the new token of a session; null if there is none
/// @param retry the identity under which an unknown write can be repeated; null if it cannot
public record Outcome(
        Kind kind,
        Reply reply,
        String reason,
        @Nullable Link link,
        int attempts,
        @Nullable Reply trace,
        @Nullable String session,
        @Nullable Identity retry) {

    /// What is known about the effect of a call.
    public enum Kind {
        ANSWERED,
        NOT_EXECUTED,
        UNKNOWN
    }

    /// The outcome of a call that was never sent.
    public static Outcome refused(String reason) {
        return new Outcome(Kind.NOT_EXECUTED, Reply.NULL, reason, null, 0, null, null, null);
    }
}
