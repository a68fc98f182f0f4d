/// Has deleted keys forgotten: at all replicas, when all replicas hold the same deletes.
///
/// The first replica of a partition asks every replica, itself included, to vote for purging a deleted key. When all
/// have, it tells all to purge it. Nothing is remembered of either: who was not told keeps the key, an exchange brings
/// it back to the others, and all are asked again. What makes that safe is [io.murmur.leaderless.replica.PurgeRule].
///
/// ```
/// a key died (told by the lanes), or was found dead by a scan of the index
///   -> a while later, if all replicas can be reached: PurgeVote to all -> all hold it -> Purge to all
///                                                                    -> one does not -> a scan finds it again
/// ```
///
/// A writer that ended with its data directory may have left events that nobody has, and a key that names later ones
/// would wait for them for ever. They are voted on in the same way: VoidVote to all who could have them, then
/// FillVoid to all replicas (`src/docs/design-repair.md`, "A node that lost data").
///
/// Source: the conditions are those of Bauwens and Gonzalez Boix's "causal stability", without a membership of its
/// own: the replicas of a partition are the partition map's. What is not here: who may vote, and what a replica
/// refuses afterwards (`leaderless.replica`). Entry: [PurgeMachine].
@NullMarked
package io.murmur.leaderless.purge;

import org.jspecify.annotations.NullMarked;
