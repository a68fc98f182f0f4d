package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// What replicas and callers of `raft` partitions have to tell those of another node, in the form that only they
/// know.
public record ShardFrame(Value content) implements Message {}
