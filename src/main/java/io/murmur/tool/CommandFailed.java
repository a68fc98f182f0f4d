package io.murmur.tool;

/// Thrown when a command fails for an expected reason. The command line prints the message without a stack trace, and
/// exits with the given code.
public final class CommandFailed extends Exception {

    private static final long serialVersionUID = 1;

    private final int exitCode;

    /// Creates the exception.
    ///
    /// @param exitCode one of the constants in [ExitCode]
    /// @param message a message that says what happened and what to do
    public CommandFailed(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
