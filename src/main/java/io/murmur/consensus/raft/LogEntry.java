package io.murmur.consensus.raft;

import io.murmur.machine.Value;

/// One entry of a log.
///
/// @param index its place; the first one is 1
/// @param term in which a leader appended it
/// @param payload what it changes; empty for the first entry of a leader, which changes nothing
public record LogEntry(long index, long term, Value payload) {}
