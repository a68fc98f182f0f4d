package io.murmur.backup.aws;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A failure that may not recur if the request is retried, such as a timeout or an overloaded server.
public final class TransientFailure extends IOException {

    private static final long serialVersionUID = 1;

    public TransientFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
