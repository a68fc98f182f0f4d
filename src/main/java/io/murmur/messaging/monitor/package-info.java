/// Implements `MONITOR`, which shows a client the commands of all other clients. The entry class is [Monitors].
///
/// The node that receives a command formats its line ([MonitorLines]) and removes its secrets ([Secrets]), so no
/// password travels to another node. It passes the line to its own readers ([MonitorReader]), and to each node that has
/// asked for its lines ([Feed]).
///
/// A command never waits for a reader or for another node. A reader that falls behind is disconnected. Lines that
/// exceed the limits between nodes are dropped. They are numbered, so the receiving node can tell its readers about
/// the loss ([Source]).
///
/// Rejected: a channel of publish and subscribe. It loses messages without a sign, and it would let the lines fill the
/// queues that publishers need.
@NullMarked
package io.murmur.messaging.monitor;

import org.jspecify.annotations.NullMarked;
