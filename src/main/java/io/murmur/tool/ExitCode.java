package io.murmur.tool;

import io.murmur.node.watch.Fatal;

/// The exit codes of all commands. Scripts depend on these numbers.
public final class ExitCode {

    /// The command succeeded, or the node was stopped cleanly.
    public static final int OK = 0;

    /// The command failed; a message says why.
    public static final int FAILURE = 1;

    /// The arguments or the configuration are invalid.
    public static final int USAGE = 2;

    /// A data directory must not be used in its current state; an operator has to look.
    public static final int REFUSED = 3;

    /// The node halted itself to keep a guarantee; its log says why.
    public static final int HALTED = Fatal.EXIT_CODE;

    private ExitCode() {}
}
