package io.murmur.cli.node;

/// Thrown when a node refuses to start because of the state of its data directory.
public final class RefusedStart extends Exception {

    private static final long serialVersionUID = 1;

    /// Creates the exception.
    ///
    /// @param message a message that says what happened and what the operator should do
    public RefusedStart(String message) {
        super(message);
    }
}
