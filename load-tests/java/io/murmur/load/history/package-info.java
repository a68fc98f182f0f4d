/// Records histories of plain writes and reads, and checks that no acknowledged write is lost and that no deleted or
/// superseded value comes back. This covers the guarantees of quorum reads, superseding writes, and deletes that stay
/// deleted.
///
/// [Workers] write, overwrite, delete and read through every node. The [Checker] needs only the resulting history.
/// All times are monotonic nanoseconds of this process.
@NullMarked
package io.murmur.load.history;

import org.jspecify.annotations.NullMarked;
