/// The replicas of a node: a fixed set of persistent actors, the lanes, each with its share of the partitions,
/// and readers beside them that only look at what is durable.
///
/// A lane drains its inbox into one decision and one journal record, written together with the rows it causes.
/// Entry: [io.murmur.actor.replica.LaneActor], [io.murmur.actor.replica.ReaderActor]. Readers have a dispatcher
/// of their own, since they wait for the disk. Lanes share the common one, and limit how long they read. What
/// is not here: what is decided (`leaderless.replica`), who asks (`actor.coordinator`).
@NullMarked
package io.murmur.actor.replica;

import org.jspecify.annotations.NullMarked;
