package io.murmur.client;

/// Thrown when a call has not taken effect and never will. It is safe to retry the call.
public final class NotExecutedException extends MurmurException {
    private static final long serialVersionUID = 1;

    NotExecutedException(String operation, String reason, String errorCode) {
        this(operation + " was not executed: " + reason, errorCode);
    }

    NotExecutedException(String message, String errorCode) {
        super(message, errorCode);
    }
}
