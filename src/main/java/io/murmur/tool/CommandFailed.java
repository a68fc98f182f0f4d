package io.murmur.tool;

/// Thrown when a command fails for an expected reason. The command line prints the message without a stack trace, and
/// exits with the given code.
public final class CommandFailed extends Exception {

    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final boolean isLoginRefused;

    /// Creates the exception.
    ///
    /// @param exitCode one of the constants in [ExitCode]
    /// @param message a message that says what happened and what to do
    public CommandFailed(int exitCode, String message) {
        this(exitCode, message, false);
    }

    private CommandFailed(int exitCode, String message, boolean isLoginRefused) {
        super(message);
        this.exitCode = exitCode;
        this.isLoginRefused = isLoginRefused;
    }

    /// Returns the failure for a node that does not accept the user and the password, or that needs a password.
    public static CommandFailed loginRefused(String message) {
        return new CommandFailed(ExitCode.FAILURE, message, true);
    }

    /// Returns whether a node has refused the login. Retrying helps only if the password is read again.
    public boolean isLoginRefused() {
        return isLoginRefused;
    }

    public int exitCode() {
        return exitCode;
    }
}
