package io.murmur.leaderless.operation;

import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.machine.Safeguards;

/// The settings of a [CoordinatorMachine].
///
/// @param readsBeforeWrite whether a write that the key's contents can refuse always takes the general route. It is
///     then never withdrawn, so no read can show it before it is refused
public record CoordinatorSettings(
        ReplicationLimits limits, Safeguards safeguards, ConversionSettings conversions, boolean readsBeforeWrite) {
    public CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards) {
        this(limits, safeguards, ConversionSettings.DEFAULT, false);
    }
}
