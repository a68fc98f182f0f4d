package io.murmur.client;

/// Thrown when a call fails. The subclass indicates whether the call may have taken effect.
public abstract sealed class MurmurException extends RuntimeException
        permits NotExecutedException, OutcomeUnknownException {
    private static final long serialVersionUID = 1;

    private final String errorCode;

    MurmurException(String message, String errorCode) {
        super(message);
        this.errorCode = errorCode;
    }

    /// Returns the first word of the last error from a node, such as `WRONGTYPE` or `FENCED`. It is empty if no
    /// node replied with an error.
    public String errorCode() {
        return errorCode;
    }
}
