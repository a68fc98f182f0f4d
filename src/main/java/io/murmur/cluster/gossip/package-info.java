/// Push-pull gossip, through which each node knows the load, free space, latencies, replica state and settings
/// version of all other nodes.
///
/// In each round, a node opens an exchange with randomly chosen nodes. Both sides describe their reports in a few
/// bytes (one hash, bucket hashes, or a version for each node), and send each other the newer reports. Start with
/// [GossipMachine].
///
/// Invariants:
///
/// - A node never replaces a report with an older one ([Safeguard#NEWEST_REPORT_WINS]).
/// - Only a node itself creates reports about it, and they supersede those of its earlier processes
///   ([Safeguard#SUPERSEDE_OWN_OLD_REPORTS]).
/// - Messages have a maximum size.
///
/// All reports are hints, and no guarantee of Murmur depends on them. `cluster.membership` decides which nodes are
/// reachable, and `leaderless.antientropy` whether replicas are equal.
///
/// Sources: Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987, section 1.4
/// (push-pull); van Renesse et al., "Efficient reconciliation and flow control for anti-entropy protocols", LADIS
/// 2008 (versions per node).
@NullMarked
package io.murmur.cluster.gossip;

import io.murmur.machine.Safeguard;
import org.jspecify.annotations.NullMarked;
