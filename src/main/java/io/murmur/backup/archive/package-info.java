/// The stored form of online backups. [ArchiveOpener] opens an [Archive], which holds any number of backups.
///
/// A backup is a [Manifest] and the chunks that it lists. Each partition of a namespace is a stack of layers: the first
/// has all keys, and each further one has the keys that changed or were deleted since. A layer is a sorted sequence of
/// keys, cut into chunks that are named by their hash. `src/docs/formats.md` has the bytes.
///
/// The manifest is written last. Before that, the backup has written or read back every chunk that it lists.
///
/// Reading keys from a cluster and loading them into one are not here.
@NullMarked
package io.murmur.backup.archive;

import org.jspecify.annotations.NullMarked;
