package io.murmur.leaderless.operation;

import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.machine.Safeguards;

/// The settings of a [CoordinatorMachine].
public record CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards, ConversionSettings conversions) {

    public CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards) {
        this(limits, safeguards, ConversionSettings.DEFAULT);
    }
}
