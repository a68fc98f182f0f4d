package io.murmur.consensus.raft;

import io.murmur.machine.Value;

/// One entry of a Raft log.
///
/// @param index the position of the entry in the log, starting at 1
/// @param term the term in which a leader appended the entry
/// @param payload the change to the state machine, which this package does not interpret. It is empty for a no-op,
///     such as the first entry of a leader
public record LogEntry(long index, long term, Value payload) {}
