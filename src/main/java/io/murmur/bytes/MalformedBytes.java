package io.murmur.bytes;

/// Bytes from outside (a frame, a table row, a client's context) have an invalid format.
///
/// This exception is unchecked but expected. Code that decodes such bytes catches it, and reports an error to the
/// sender.
public final class MalformedBytes extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MalformedBytes(String message) {
        // Bad input is expected, so the exception has no stack trace.
        super(message, null, false, false);
    }
}
