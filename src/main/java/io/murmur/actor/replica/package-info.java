/// The actors that hold a node's leaderless replicas.
///
/// A *lane* ([io.murmur.actor.replica.LaneActor]) is a persistent actor that applies all changes to its share of the
/// partitions. It decides the requests in its inbox as one batch, and writes the batch as one journal record,
/// together with the changed rows. Lanes run on the common dispatcher, so they limit how long they read from the
/// disk.
///
/// A *reader* ([io.murmur.actor.replica.ReaderActor]) serves reads from durable data. Readers have their own
/// dispatcher, because they wait for the disk.
///
/// The decisions themselves are made in `leaderless.replica`, and the requests come from `actor.coordinator`.
@NullMarked
package io.murmur.actor.replica;

import org.jspecify.annotations.NullMarked;
