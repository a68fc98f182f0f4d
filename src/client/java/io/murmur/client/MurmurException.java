package io.murmur.client;

/// A call has failed. The subclass says whether it may have taken effect.
public abstract sealed class MurmurException extends RuntimeException
        permits NotExecutedException, OutcomeUnknownException {
    private static final long serialVersionUID = 1;

    private final String errorCode;

    MurmurException(String message, String errorCode) {
        super(message);
        this.errorCode = errorCode;
    }

    /// The first word of the last error from a node, such as `WRONGTYPE` or `FENCED`; empty if there was none.
    public String errorCode() {
        return errorCode;
    }
}
