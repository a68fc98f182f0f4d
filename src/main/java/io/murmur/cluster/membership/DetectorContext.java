package io.murmur.cluster.membership;

import io.murmur.machine.Safeguards;
import java.util.function.Supplier;

/// What the states of all members share on one node.
///
/// @param ownBoot the boot number of this process
record DetectorContext(
        long ownBoot,
        MembershipLimits limits,
        Supplier<AccrualDetector> detectors,
        LocalHealth health,
        Safeguards safeguards) {}
