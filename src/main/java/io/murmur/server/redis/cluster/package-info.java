/// The view of the cluster that Redis clients are shown, following the "Redis Cluster specification". Every slot is
/// assigned to exactly one node, its first reachable replica. The assignment is only a hint, because every node
/// serves every key.
///
/// Every node is shown as a master and never as a replica. A Murmur node is really both, but clients expect one role
/// per node, and redis-py fails if a node has both.
///
/// The node implements [io.murmur.server.redis.cluster.ClusterView], from which
/// [io.murmur.server.redis.cluster.ShownCluster] computes the assignment.
@NullMarked
package io.murmur.server.redis.cluster;

import org.jspecify.annotations.NullMarked;
