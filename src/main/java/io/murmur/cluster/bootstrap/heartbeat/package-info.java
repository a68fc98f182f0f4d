/// The check of identity between nodes of a formed cluster, at each heartbeat.
///
/// Entry class: [HeartbeatCheck]. What is not here: when heartbeats are said, and what is remembered of them.
@NullMarked
package io.murmur.cluster.bootstrap.heartbeat;

import org.jspecify.annotations.NullMarked;
