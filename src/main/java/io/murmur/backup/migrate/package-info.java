/// Imports the keys of an RDB file or a running Redis into a cluster.
///
/// Start with [Import]. Every import reads its source twice: first to report what it found, then to load the keys.
/// The package `source` reads from Redis, and `follow` applies the changes of a running Redis. See
/// `src/docs/start/migrating.md`.
@NullMarked
package io.murmur.backup.migrate;

import org.jspecify.annotations.NullMarked;
