/// Push-pull gossip: each node knows the load, free space, latencies, replica state and settings version of all
/// others.
///
/// Each round a node opens an exchange with random other nodes. Both describe what they know in a few bytes (a hash of
/// everything, hashes of buckets, or a version for each node), and send each other newer reports. Entry:
/// [GossipMachine].
///
/// Invariants: what a node knows of another one never becomes older ([Safeguard#NEWEST_REPORT_WINS]). Only a node
/// itself creates reports about it, and they supersede those of its earlier processes ([Safeguard#OUTDO_OWN_PAST]).
/// Messages have a maximum size. All reports are hints, on which no guarantee of Murmur depends. `cluster.membership`
/// decides which nodes are reachable, and `leaderless.antientropy` whether replicas are equal.
///
/// Sources: Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987, section 1.4
/// (push-pull); van Renesse et al., "Efficient reconciliation and flow control for anti-entropy protocols", LADIS 2008
/// (versions per node).
@NullMarked
package io.murmur.cluster.gossip;

import io.murmur.machine.Safeguard;
import org.jspecify.annotations.NullMarked;
