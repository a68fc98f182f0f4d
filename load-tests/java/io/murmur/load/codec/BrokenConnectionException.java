package io.murmur.load.codec;

/// Thrown when the server closes a connection or violates its protocol. The results of the round are then invalid.
public final class BrokenConnectionException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BrokenConnectionException(String message) {
        super(message);
    }
}
