package io.murmur.shard;

import io.murmur.machine.NodeId;
import java.util.function.Function;
import java.util.function.IntFunction;

/// The names by which operators know Raft groups and nodes.
///
/// @param namespaces gives the namespace of a group
public record RaftNames(IntFunction<String> namespaces, Function<NodeId, String> nodes) {}
