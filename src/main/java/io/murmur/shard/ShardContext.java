package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Surroundings;
import io.murmur.machine.NodeId;
import java.util.List;

/// What the commands of a shard need of the rest of their node. Called on the thread of the shard.
public interface ShardContext {
    /// Adds scripts to the engine.
    Engine.Extension extension();

    Surroundings surroundingsOf(GroupId group);

    /// All nodes, since each may have subscribers.
    List<NodeId> nodes();

    /// Tells the subscribers of this node.
    void deliver(Notice notice);
}
