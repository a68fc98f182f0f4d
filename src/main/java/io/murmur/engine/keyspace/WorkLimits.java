package io.murmur.engine.keyspace;

/// The resource limits of one command, script or transaction. They are configured under `murmur.commands`.
///
/// @param millis the maximum execution time
/// @param scriptSteps the maximum work of all its scripts together. One step is about one Lua instruction; see
///     [Workspace#spendSteps]
/// @param scriptBytes the maximum memory that a script may hold
/// @param section the block of the configuration that has `time-max` and `script-steps-max`, for error messages
public record WorkLimits(int millis, long scriptSteps, long scriptBytes, String section) {

    /// The memory that the longest script needs to compile and run.
    public static final long SCRIPT_BYTES_MIN = 16L << 20;

    /// The defaults of the reference configuration.
    public static final WorkLimits DEFAULT = new WorkLimits(30_000, 400_000_000, 64L << 20);

    public WorkLimits(int millis, long scriptSteps, long scriptBytes) {
        this(millis, scriptSteps, scriptBytes, "murmur.commands");
    }

    /// Returns the limits for one of several threads that share the memory.
    public WorkLimits sharedBy(int threads) {
        return new WorkLimits(millis, scriptSteps, Math.max(SCRIPT_BYTES_MIN, scriptBytes / threads), section);
    }
}
