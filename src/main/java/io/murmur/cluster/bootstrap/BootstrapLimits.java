package io.murmur.cluster.bootstrap;

import io.murmur.machine.Invariant;

/// The timing of the rounds in which a node without a cluster polls the other nodes.
///
/// Each round lasts twice as long as the previous one, up to a maximum. Replies that arrive after their round are
/// ignored. A node whose phase has changed prompts the others to poll it at once, so long rounds matter only if
/// messages were lost.
///
/// @param roundMillisMin the length of the first round
/// @param roundMillisMax the maximum length of a round; must be much longer than any round trip
/// @param founderWaitMillis how long a node waits for messages from an existing cluster before it forms a cluster by
///     itself
public record BootstrapLimits(long roundMillisMin, long roundMillisMax, long founderWaitMillis) {

    /// Creates limits with which a single node forms its cluster at once.
    public BootstrapLimits(long roundMillisMin, long roundMillisMax) {
        this(roundMillisMin, roundMillisMax, 0);
    }

    public BootstrapLimits {
        Invariant.check(
                roundMillisMin > 0 && roundMillisMin <= roundMillisMax,
                "the minimum round length must be positive and not above the maximum");
    }
}
