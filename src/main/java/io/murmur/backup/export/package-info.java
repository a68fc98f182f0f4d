/// Reads all keys of a running cluster through `KV.BACKUP`, for `murmur backup` and `murmur export`.
///
/// Start with [ClusterReader], which passes the keys to a [KeySink]. [RdbExport] uses it to write an RDB file. See
/// `src/docs/internals/backup.md`.
@NullMarked
package io.murmur.backup.export;

import org.jspecify.annotations.NullMarked;
