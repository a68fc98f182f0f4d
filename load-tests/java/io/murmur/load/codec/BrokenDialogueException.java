package io.murmur.load.codec;

/// The server closed a connection or broke its protocol, so the results of the round are useless.
public final class BrokenDialogueException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BrokenDialogueException(String message) {
        super(message);
    }
}
