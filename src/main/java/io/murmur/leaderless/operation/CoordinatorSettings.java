package io.murmur.leaderless.operation;

import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.machine.Safeguards;

/// The settings of a [CoordinatorMachine].
public record CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards, ConversionSettings conversions) {
    public CoordinatorSettings(ReplicationLimits limits, Safeguards safeguards) {
        this(limits, safeguards, ConversionSettings.DEFAULT);
    }

    /// Returns whether a write must read a quorum first, because its reply and its effect depend on the key's
    /// contents. It need not if it replaces the key, or if the local replica is a quorum by itself. Clients retry
    /// only writes that replace the key.
    static boolean mustReadFirst(ClientOperation.Put put, Target target, Level level) {
        return !put.mutation().replacesKey()
                && put.tries() == AttemptCount.ONLY
                && target.voters().count(target.self()::equals) < level.writeQuorum();
    }
}
