/// Copies a leaderless database that has a damaged block (`src/docs/internals/repair.md`, "Corrupt rows").
///
/// RocksDB refuses all writes once a compaction meets such a block, and cannot drop the block. [Salvage] is the entry
/// point, and copies the rows that [ReadableRows] finds. `storage.DamagedDatabase` puts the copy in place.
///
/// Invariants: the damaged files are never changed or deleted. A row is never missing from the copy unless the replica
/// can tell that it is. `leaderless.repair.restore` fetches such rows from the other replicas.
@NullMarked
package io.murmur.storage.salvage;

import org.jspecify.annotations.NullMarked;
