package io.murmur.leaderless.operation;

import io.murmur.machine.Safeguards;

/// The settings of a [CoordinatorMachine].
public record CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards) {}
