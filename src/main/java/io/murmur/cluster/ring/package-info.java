/// The partition map, which says which nodes are the replicas of each partition. It is an explicit table with an
/// epoch.
///
/// A partition is a block of consecutive Redis Cluster slots. Pure functions compute each map from the previous one
/// and the members. The map changes only by consensus, and never because a node is unreachable.
///
/// Invariants:
///
/// - Each partition has N distinct replicas.
/// - An epoch never decreases.
/// - Equal inputs give byte-identical maps.
///
/// Start with [PartitionMap], [Planner], [Placement] and [ClusterState]. Nodes agree on the first map in
/// `cluster.bootstrap`, and on later ones in `consensus.steward`.
///
/// Sources: DeCandia et al., "Dynamo" (2007), strategy 3; Martin, Patiño et al., "An Algorithm for Geo-Distributed
/// and Redundant Storage in Garage" (arXiv 2302.13798) for assignment as an optimisation with minimal movement.
@NullMarked
package io.murmur.cluster.ring;

import org.jspecify.annotations.NullMarked;
