package io.murmur.shard.context;

import io.murmur.capacity.Room;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.function.Supplier;

/// The services that commands on the shard need from the rest of the node. The methods are called on the shard's
/// thread.
public interface ShardContext {
    /// Returns the extension that adds scripts to the engine.
    Engine.Extension extension();

    /// Returns the environment in which the commands of a group run.
    CommandEnvironment environmentOf(GroupId group);

    /// Like [#environmentOf(GroupId)], for a replica that knows the free space on the disks of its group.
    default CommandEnvironment environmentOf(GroupId group, Supplier<Room> diskRoom) {
        return environmentOf(group);
    }

    /// Returns whether all leaders and proposers check writes against [CommandEnvironment#diskRoom].
    default boolean leadersCheckDiskRoom() {
        return false;
    }

    /// Returns all nodes of the cluster. Published messages go to all of them, because any node may have subscribers.
    List<NodeId> nodes();

    /// Delivers a published message or a keyspace event to this node's subscribers.
    void deliver(Notice notice);

    /// Returns whether all nodes know the scopes of audits.
    default boolean hasAuditScopes() {
        return true;
    }
}
