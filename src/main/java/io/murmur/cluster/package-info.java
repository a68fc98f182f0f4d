/// The cluster itself: how nodes form it, which members are reachable, and where the replicas of each partition are.
///
/// Both replication models, `leaderless` and `consensus`, build on these packages. The members, the partition map and
/// the namespaces change together, in numbered versions called *epochs*. All code here is pure: state machines and
/// functions without I/O. The packages `actor` and `membership` run it.
///
/// | package | responsibility |
/// |---|---|
/// | `bootstrap` | forms a new cluster or joins an existing one, and checks the identity of each node |
/// | `membership` | exchanges heartbeats, detects unreachable members, and compares their clocks |
/// | `ring` | the partition map, the placement of replicas, and the stages of a replica's move |
/// | `plan` | computes the next epoch from the changes that an operator has planned |
/// | `namespace` | the settings of namespaces, and which namespace a key belongs to |
/// | `features` | agrees on the features that all members support, for rolling upgrades |
/// | `gossip` | spreads each node's load, free disk space and latencies |
/// | `load` | collects the requests of the whole cluster, for the dashboard |
/// | `selfrepair` | decides when an absent member is declared lost |
/// | `linked` | decides which clusters may be linked, and when a link may be used |
///
/// To follow the life of a cluster, read these classes in order:
///
/// 1. [io.murmur.cluster.bootstrap.BootstrapDecider] forms the cluster.
/// 2. [io.murmur.cluster.bootstrap.durable.FormedCluster] is the result, and describes one epoch.
/// 3. [io.murmur.cluster.membership.MembershipMachine] tracks which members are reachable.
/// 4. [io.murmur.cluster.plan.Orders] and [io.murmur.cluster.plan.Steps] propose later epochs. The stewards in
///    `io.murmur.consensus.steward` decide on them.
///
/// The design is explained in `src/docs/internals/membership.md`, and the terms in `src/docs/reference/glossary.md`.
@NullMarked
package io.murmur.cluster;

import org.jspecify.annotations.NullMarked;
