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

    /// How a call has ended.
    public enum Kind {
        ANSWERED,
        NOT_EXECUTED,
        UNKNOWN,

        /// A script has run and has ended with an error. It keeps the changes that it made before.
        FAILED
    }

    /// Returns the outcome of a call that was never sent.
    public static Outcome refused(String reason) {
        return new Outcome(Kind.NOT_EXECUTED, Reply.NULL, reason, null, 0, null, null, null);
    }

    /// Returns the outcome of a command that has got this final reply, for example as part of a transaction.
    public static Outcome ofReply(Command command, Reply reply) {
        return ofReply(command, reply, null, 0);
    }

    static Outcome ofReply(Command command, Reply reply, @Nullable Link link, int attempts) {
        if (reply.type() != Reply.Type.ERROR) {
            return new Outcome(Kind.ANSWERED, reply, "", link, attempts, null, null, null);
        }
        Kind kind = Errors.mayKeepChanges(command, reply) ? Kind.FAILED : Kind.NOT_EXECUTED;
        return new Outcome(kind, reply, reply.toString(), link, attempts, null, null, null);
    }
}
