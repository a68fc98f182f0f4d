/// The interfaces through which a protocol reads and writes the rows of its group. The package `shard.rows`
/// implements them.
///
/// Start reading at [Rows]. A protocol never waits for the disk: if a row is not in memory, it gets [RowOnDisk], and
/// tries again after a background read.
@NullMarked
package io.murmur.consensus.group.rows;

import org.jspecify.annotations.NullMarked;
