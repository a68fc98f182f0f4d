/// Patches of rows. If a row has changed recently and changes only a little again, its log entry holds the difference
/// instead of the whole row. Patches know nothing about types. They exist only in log entries: rows, snapshots and
/// prepared changes are always whole.
///
/// [PatchWriter] is the leader's side. [PatchReader] resolves the patches on every replica, and explains why an
/// unfinished snapshot transfer does no harm. [BytePatch] is the encoding.
@NullMarked
package io.murmur.consensus.group.patch;

import org.jspecify.annotations.NullMarked;
