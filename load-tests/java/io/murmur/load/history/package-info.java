/// Histories of plain writes and reads, checked against the guarantees for clients: no acknowledged write is
/// lost, and no deleted or superseded value comes back (guarantees: quorum reads, superseding writes, deletes
/// stay deleted).
///
/// [Workers] write, overwrite, delete and read through every node. The [Checker] only needs the resulting
/// history. All times are monotonic nanoseconds of this process.
@NullMarked
package io.murmur.load.history;

import org.jspecify.annotations.NullMarked;
