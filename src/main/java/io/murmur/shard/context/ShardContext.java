package io.murmur.shard.context;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.NodeId;
import java.util.List;

/// The services that commands on the shard need from the rest of the node. The methods are called on the shard's
/// thread.
public interface ShardContext {
    /// Returns the extension that adds scripts to the engine.
    Engine.Extension extension();

    /// Returns the environment in which the commands of a group run.
    CommandEnvironment environmentOf(GroupId group);

    /// Returns all nodes of the cluster. Published messages go to all of them, because any node may have subscribers.
    List<NodeId> nodes();

    /// Delivers a published message or a keyspace event to this node's subscribers.
    void deliver(Notice notice);
}
