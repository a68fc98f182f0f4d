package io.murmur.node;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Thrown when a node cannot start. The message tells the operator what is wrong and what to do.
public final class StartRefused extends Exception {

    private static final long serialVersionUID = 1L;

    public StartRefused(String message) {
        super(message);
    }

    public StartRefused(String message, Throwable cause) {
        super(message, cause);
    }

    /// Returns the message of the first `IOException` in the chain of causes, because such messages are written for
    /// operators. If there is none, returns the message of the root cause.
    static @Nullable String causeMessageOf(Throwable failure) {
        Throwable cause = failure;
        while (!(cause instanceof IOException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage();
    }
}
