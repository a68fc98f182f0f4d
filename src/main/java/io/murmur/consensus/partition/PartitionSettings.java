package io.murmur.consensus.partition;

import io.murmur.core.machine.Safeguards;
import io.murmur.engine.keyspace.Surroundings;

/// Limits of a [PartitionReplica], and what its commands see.
///
/// @param changeBytesMax how much one command or transaction may change. A log entry has the changes of one batch,
///     and must fit into a message
/// @param safeguards all of them, except in tests
public record PartitionSettings(long changeBytesMax, Surroundings surroundings, Safeguards safeguards) {}
