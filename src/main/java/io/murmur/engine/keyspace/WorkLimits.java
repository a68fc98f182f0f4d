package io.murmur.engine.keyspace;

/// How much one command, script or transaction may do, `murmur.commands` in the configuration.
///
/// @param millis how long it may run
/// @param scriptSteps how many steps its scripts may take together, see [Workspace#spend]
/// @param scriptBytes how much memory a script may hold
public record WorkLimits(int millis, long scriptSteps, long scriptBytes) {

    /// The defaults of the reference configuration.
    public static final WorkLimits DEFAULT = new WorkLimits(30_000, 400_000_000, 64L << 20);
}
