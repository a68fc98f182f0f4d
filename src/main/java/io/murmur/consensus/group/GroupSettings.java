package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Surroundings;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.machine.Safeguards;

/// Limits of a [GroupReplica], and what its commands see.
///
/// @param changeBytesMax how much one command or transaction may change. A log entry has the changes of one batch,
///     and must fit into a message
/// @param runMillisMax how long one command or transaction may run
/// @param safeguards all of them, except in tests
public record GroupSettings(long changeBytesMax, int runMillisMax, Surroundings surroundings, Safeguards safeguards) {

    /// Settings with the default limit of time.
    public GroupSettings(long changeBytesMax, Surroundings surroundings, Safeguards safeguards) {
        this(changeBytesMax, WorkLimits.DEFAULT.millis(), surroundings, safeguards);
    }
}
