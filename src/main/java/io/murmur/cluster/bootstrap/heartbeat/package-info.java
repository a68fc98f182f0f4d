/// The heartbeats between the members of a cluster, and the check of the sender's identity at each heartbeat.
///
/// Start with [HeartbeatCheck]. The package `cluster.membership` decides when heartbeats are sent, and keeps the
/// state that they report.
@NullMarked
package io.murmur.cluster.bootstrap.heartbeat;

import org.jspecify.annotations.NullMarked;
