package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// A batch of messages from the shard of one node to the shard of another. The shard is the thread that runs the Raft
/// and Paxos groups. The content is already encoded, and the leaderless protocols do not interpret it.
public record ShardFrame(Value content) implements Message {

    /// Returns whether this frame only looks for a relay to an unreachable node. `shard.peers.Detours` begins such a
    /// frame with the bytes 0, 2 and 0, and sends it to one member after another.
    public boolean isRelayProbe() {
        byte[] bytes = content.bytes();
        return bytes.length > 2 && bytes[0] == 0 && bytes[1] == 2 && bytes[2] == 0;
    }
}
