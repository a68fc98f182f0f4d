/// Tests one data directory under load, without a cluster. It shows whether a database of a million keys fits
/// the memory and disk limits of a node, how fast it opens after kill -9, and the cost of a synced append.
///
/// [StorageLoad] is the command (`load-tests/run storage-engine`). Child processes ([Filler]) with the heap of a node
/// use the data directory. They write as a lane does: packed journal records with their rows, snapshots, and deletion
/// of old journal records. [AppendLoad] is a closed loop for measuring changes to the committer.
@NullMarked
package io.murmur.load.storage;

import org.jspecify.annotations.NullMarked;
