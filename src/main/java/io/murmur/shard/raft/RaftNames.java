package io.murmur.shard.raft;

import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import java.util.function.Function;

/// The names by which operators know Raft groups and nodes.
///
/// @param namespaces gives the namespace of a group
public record RaftNames(Function<GroupId, String> namespaces, Function<NodeId, String> nodes) {}
