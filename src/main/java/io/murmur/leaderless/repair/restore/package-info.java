/// Repairs damaged rows with the data of other replicas.
///
/// Scrub, reads and writes report the keys of such rows. Until a row is repaired, its replica neither returns nor
/// changes it. Any N - W + 1 other replicas together hold every acknowledged write. The lane compares their merged
/// object with the events that the damaged row contained (`leaderless.replica`, request `Restore`).
///
/// Invariants: the new row contains every acknowledged write of its key. An intact row is never replaced. Damaged data
/// is never sent to another node. Missing index rows are repaired by exchanges instead.
///
/// The event index still lists the events of a damaged row. If the other replicas lack one of them, it may still be in
/// flight, so the replica asks them again. After eleven minutes, longer than any operation, the event is logged and
/// counted as lost. The replica then reports all operation ids that it has seen as possibly forgotten.
///
/// A node requests eight keys at a time. If both an object and its index row are gone, anti-entropy fetches the key.
@NullMarked
package io.murmur.leaderless.repair.restore;

import org.jspecify.annotations.NullMarked;
