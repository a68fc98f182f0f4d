/// `murmur import`: moves the keys of an RDB file or a running Redis into a cluster.
///
/// Every import reads its source twice: first for a report, then to load it. [io.murmur.cli.migrate.ImportCommand] is
/// the entry. The design is in `src/docs/migrating.md`.
@NullMarked
package io.murmur.cli.migrate;

import org.jspecify.annotations.NullMarked;
