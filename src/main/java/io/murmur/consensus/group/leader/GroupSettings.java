package io.murmur.consensus.group.leader;

import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.machine.Safeguards;

/// The limits of a `GroupReplica`, and the environment in which it executes commands.
///
/// @param changeBytesMax the most bytes that one command or transaction may change. The changes of a batch form one
///     log entry, which must fit into a message
/// @param runMillisMax the longest time that one command or transaction may run
/// @param environment the information about the group and the cluster that commands need
/// @param safeguards the enabled safety rules. Only tests disable any
public record GroupSettings(
        long changeBytesMax, int runMillisMax, CommandEnvironment environment, Safeguards safeguards) {

    /// Creates settings with the default time limit for commands.
    public GroupSettings(long changeBytesMax, CommandEnvironment environment, Safeguards safeguards) {
        this(changeBytesMax, WorkLimits.DEFAULT.millis(), environment, safeguards);
    }
}
