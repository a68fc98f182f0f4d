/// Failure detection and clock comparison between the members of a cluster.
///
/// An idle member exchanges heartbeats with a few others ([Watchlist]), and learns by gossip which other members to
/// check ([SuspicionGossip]). It checks each heartbeat that it receives
/// ([io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck]), and publishes a [MembershipView] whenever its knowledge
/// changes. The view has four uses:
///
/// - Routing and hinted handoff ask which members are reachable.
/// - Frames are addressed to the incarnation and boot number in the view.
/// - A node creates no events while its clock is skewed.
/// - Values expire by the clock of the majority ([TimeOfDay]).
///
/// [LinkMeter] measures the round trip times between the members.
///
/// Invariants:
///
/// - A peer becomes known only through an accepted heartbeat.
/// - A process is never replaced by another one on the same data directory while it still replies to heartbeats.
/// - A member is unreachable only by this node's own observation, and gets a heartbeat in each interval meanwhile.
///   Self-repair relies on that.
///
/// Reachability and clocks are hints, and no safety argument uses them. A wrong view can only make requests slower or
/// get them rejected. Safety does depend on [StartConfirmation], which keeps the copy of a running node from
/// acknowledging writes.
///
/// Start with [MembershipMachine]. `cluster.bootstrap` forms the cluster, and `cluster.ring` assigns replicas to
/// nodes.
@NullMarked
package io.murmur.cluster.membership;

import org.jspecify.annotations.NullMarked;
