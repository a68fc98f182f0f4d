package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// A batch of messages from the shard of one node to the shard of another. The shard is the thread that runs the Raft
/// and Paxos groups. The content is already encoded, and the leaderless protocols do not interpret it.
public record ShardFrame(Value content) implements Message {}
