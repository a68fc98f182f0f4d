package io.murmur.engine.keyspace;

/// The resource limits of one command, script or transaction. They are configured under `murmur.commands`.
///
/// @param millis the maximum execution time
/// @param scriptSteps the maximum work of all its scripts together. One step is about one Lua instruction; see
///     [Workspace#spendSteps]
/// @param scriptBytes the maximum memory that a script may hold
public record WorkLimits(int millis, long scriptSteps, long scriptBytes) {

    /// The defaults of the reference configuration.
    public static final WorkLimits DEFAULT = new WorkLimits(30_000, 400_000_000, 64L << 20);
}
