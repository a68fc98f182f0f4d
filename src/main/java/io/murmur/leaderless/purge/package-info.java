/// Purging: removes a deleted key from all replicas once all of them hold the same deletes. The entry point is
/// [PurgeMachine].
///
/// 1. A lane reports a deleted key, or a scan of the index finds it.
/// 2. A little later, if all replicas are reachable, the partition's first replica sends the partition's deleted keys
///    to every replica, including itself, as one `PurgeBatchVote`.
/// 3. It sends the keys for which all have voted to all replicas, as one `PurgeBatch`. The other keys are tried again.
///
/// Until all nodes support batches, each key has its own `PurgeVote` and `Purge`.
///
/// Neither votes nor decisions are stored. A replica that misses the `Purge` request keeps the key, anti-entropy
/// copies the key back to the other replicas, and the vote is repeated. [io.murmur.leaderless.replica.PurgeRule]
/// makes this safe.
///
/// A writer that lost its data directory may have created events that no node has. A key with later events of that
/// writer would wait for them forever. The nodes therefore vote on such events in the same way: `VoidVote` goes to
/// all nodes that could have them, and then `FillVoid` goes to all replicas (`src/docs/internals/repair.md`, "A node
/// that lost data").
///
/// The conditions are those of "causal stability" by Bauwens and Gonzalez Boix, with the membership taken from the
/// partition map. `leaderless.replica` decides how a replica votes, and which events it rejects after a purge.
@NullMarked
package io.murmur.leaderless.purge;

import org.jspecify.annotations.NullMarked;
