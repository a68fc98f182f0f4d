/// `murmur import`: moves the keys of an RDB file or a running Redis into a cluster.
///
/// Every import reads its source twice: first for a report, then to load it. [io.murmur.cli.migrate.ImportCommand] is
/// the entry. `src/docs/migrating.md` describes its use, and `cli.migrate.follow` how it follows a running Redis.
@NullMarked
package io.murmur.cli.migrate;

import org.jspecify.annotations.NullMarked;
