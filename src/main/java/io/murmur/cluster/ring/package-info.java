/// The partition map: which nodes are the replicas of each partition. It is an explicit table with an epoch.
///
/// A partition is a block of consecutive Redis Cluster slots. A pure function, the planner, makes the table from the
/// old one and the members. The table changes only by consensus, never because a node is unreachable. Sources: DeCandia
/// et al., "Dynamo" (2007), strategy 3; Martin, Patiño et al., "An Algorithm for Geo-Distributed and Redundant Storage
/// in Garage" (arXiv 2302.13798) for assignment as optimisation with minimal movement.
///
/// Invariants:
/// - Each partition has N distinct replicas.
/// - An epoch never falls.
/// - Equal inputs give byte-identical tables.
///
/// Entry classes: [PartitionMap], [Planner], [Placement], [ClusterState]. Elsewhere: how nodes agree on a table
/// (`cluster.bootstrap`).
@NullMarked
package io.murmur.cluster.ring;

import org.jspecify.annotations.NullMarked;
