package io.murmur.tool;

/// A command has failed for an expected reason. Only the message is shown.
public final class CommandFailed extends Exception {

    private static final long serialVersionUID = 1;

    private final int exitCode;

    /// Creates the exception.
    ///
    /// @param exitCode one of [ExitCode]
    /// @param sentence what happened and what to do
    public CommandFailed(int exitCode, String sentence) {
        super(sentence);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
