package io.murmur.shard.raft;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import java.util.function.Function;

/// Looks up the names of Raft groups and nodes for logs and metrics.
///
/// @param namespaces returns the name of a group's namespace
/// @param nodes returns the name of a node
public record RaftNames(Function<GroupId, String> namespaces, Function<NodeId, String> nodes) {}
