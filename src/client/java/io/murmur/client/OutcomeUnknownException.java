package io.murmur.client;

import io.murmur.client.reply.Reply;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Thrown when a call may have taken effect, or may still take effect. Making the same call again could apply it
/// twice, so use [#retry] instead.
///
/// For compatibility, this includes [ScriptFailedException]. Catch that first if you run scripts.
public sealed class OutcomeUnknownException extends MurmurException permits ScriptFailedException {
    private static final long serialVersionUID = 1;

    private final transient @Nullable Supplier<Reply> retry;

    OutcomeUnknownException(String operation, String reason, String errorCode, @Nullable Supplier<Reply> retry) {
        this("the outcome of " + operation + " is unknown: " + reason, errorCode, retry);
    }

    OutcomeUnknownException(String message, String errorCode, @Nullable Supplier<Reply> retry) {
        super(message, errorCode);
        this.retry = retry;
    }

    /// Returns whether the write has an operation id, which [#retry] requires.
    public boolean canRetry() {
        return retry != null;
    }

    /// Sends the write again with the same operation id, and waits for the reply. The write takes effect only once
    /// over all attempts.
    ///
    /// A retry is possible for 30 minutes. For a transaction that has read keys, the result [Reply#NULL] means that
    /// the transaction was not executed.
    ///
    /// @throws OutcomeUnknownException if the outcome is still unknown
    /// @throws IllegalStateException if the write has no operation id
    public Reply retry() {
        if (retry == null) {
            throw new IllegalStateException("this command has no operation id, so a retry could apply it twice", this);
        }
        return retry.get();
    }
}
