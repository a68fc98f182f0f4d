package io.murmur.tool;

import io.murmur.watch.Fatal;

/// The exit codes of all commands. Scripts depend on these numbers.
public final class ExitCode {

    /// The command succeeded, or the node was stopped cleanly.
    public static final int OK = 0;

    /// The command failed. Its error message gives the reason.
    public static final int FAILURE = 1;

    /// The arguments or the configuration are invalid.
    public static final int USAGE = 2;

    /// A data directory, copy or backup cannot be used in its current state. An operator must inspect it.
    public static final int REFUSED = 3;

    /// The node halted itself to avoid violating a guarantee. Its log gives the reason.
    public static final int HALTED = Fatal.EXIT_CODE;

    private ExitCode() {}
}
