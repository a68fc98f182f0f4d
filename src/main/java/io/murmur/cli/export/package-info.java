/// Reads all keys of a running cluster through `KV.BACKUP`, for `murmur backup` and `murmur export`.
///
/// [io.murmur.cli.export.ClusterReader] is the entry. See `src/docs/design-backup.md`.
@NullMarked
package io.murmur.cli.export;

import org.jspecify.annotations.NullMarked;
