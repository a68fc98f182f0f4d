/// Tells clients when keys that they cache have changed (`CLIENT TRACKING`). See
/// `src/docs/develop/client-side-caching.md`.
///
/// Replicas report each change to the [Tracking] of their node, which passes it to all nodes with
/// tracking clients. A node that cannot prove that it has received all changes tells its clients to drop everything.
///
/// Parsing the commands and writing to sockets is in `server.redis`.
///
/// A later read can differ from an earlier one only if a replica has stored a change, or a key has expired. So
/// replicas report the changes, whatever has caused them:
///
/// - In `raft`, the leader reports a change or an expiry when it applies the entry. Some leader commits each entry,
///   so an election loses nothing.
/// - In `paxos`, each acceptor reports when it stores a value.
/// - In leaderless namespaces, each replica reports when a changed row is durable. A timer at the node through which
///   the key was read reports the expiry.
///
/// A node with tracking clients sends each other member a *probe* five times a second. For the next 5 s, that member
/// sends it the names of all changed keys, through the streams of `pubsub`. The node looks them up in its table of
/// the keys that its clients have read. While no client in the cluster tracks keys, a change costs one volatile read.
///
/// The names and the replies to probes are numbered in one sequence. A reply therefore proves that all changes from
/// before its probe have arrived. The node *resets* its clients, which means that it invalidates all their keys,
/// when:
///
/// - a number is missing, because a stream has broken or a member has restarted;
/// - the last probe that some member has replied to, and the last reset, are both a second old;
/// - a new epoch begins.
///
/// This needs no failure detector and no agreement between clocks. These alternatives were rejected:
///
/// - Keyspace events miss writes that end as `UNKNOWN`, repairs, and the last writes of a node that fails.
/// - Registering each read at the replicas would send fewer names. But every protocol would have to carry the
///   registrations, and hand them over in elections and moves.
/// - If writes waited for their invalidations, a single slow client or node would delay all writers.
@NullMarked
package io.murmur.messaging.tracking;

import org.jspecify.annotations.NullMarked;
