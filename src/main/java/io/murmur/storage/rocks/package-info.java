/// The RocksDB database of a node, and the single thread that writes to it.
///
/// [Committer] is the entry point: it groups queued writes and syncs them once. [WriteBack] delays and sorts the table
/// rows in these writes. [LogAudit] checks the write-ahead log at startup. Only [Keys] and [JournalRows] know the
/// format of keys and journal rows.
@NullMarked
package io.murmur.storage.rocks;

import org.jspecify.annotations.NullMarked;
