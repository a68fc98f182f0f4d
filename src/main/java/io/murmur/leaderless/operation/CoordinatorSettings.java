package io.murmur.leaderless.operation;

import io.murmur.machine.Safeguards;

/// Settings of a coordinator.
public record CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards) {}
