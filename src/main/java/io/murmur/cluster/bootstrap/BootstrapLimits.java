package io.murmur.cluster.bootstrap;

import io.murmur.machine.Invariant;

/// How often a node without a cluster asks the others. Each round lasts twice as long as the previous one, up to a
/// maximum. Answers that arrive after their round are ignored. A node with news asks the others to ask again at once,
/// so long rounds matter only if messages were lost.
///
/// @param roundMillisMin length of the first round
/// @param roundMillisMax maximum length; must be much longer than any round trip
/// @param founderWaitMillis how long a node that forms a cluster by itself first listens for members of an existing one
public record BootstrapLimits(long roundMillisMin, long roundMillisMax, long founderWaitMillis) {

    /// Limits with which a single node forms its cluster at once.
    public BootstrapLimits(long roundMillisMin, long roundMillisMax) {
        this(roundMillisMin, roundMillisMax, 0);
    }

    public BootstrapLimits {
        Invariant.check(roundMillisMin > 0 && roundMillisMin <= roundMillisMax, "rounds last a while");
    }
}
