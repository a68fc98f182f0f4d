/// The RocksDB database of a node, and the single thread that writes to it.
///
/// [Committer] is the entry point: it groups queued writes and syncs them once. [TableFile] adds many sorted rows at
/// once. [LogAudit] checks RocksDB's own log at startup. Only [Keys] and [JournalRows] know the
/// format of keys and journal rows.
@NullMarked
package io.murmur.storage.rocks;

import org.jspecify.annotations.NullMarked;
