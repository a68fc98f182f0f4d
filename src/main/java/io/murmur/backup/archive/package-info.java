/// The storage format of backups. [ArchiveOpener] opens an [Archive], which holds any number of backups.
///
/// A backup consists of a [Manifest] and the chunk files that the manifest lists. Each partition of a namespace is
/// stored as a stack of layers. The first layer has all keys. Each later layer has only the keys that were changed or
/// deleted since the layer before it. A layer is a sorted sequence of keys that is split into chunks, and each chunk
/// is named by its hash. `src/main/java/io/murmur/backup/archive/FORMATS.md` describes the encoding.
///
/// The manifest is written last, after the backup has written or read back every chunk that the manifest lists.
///
/// This package does not talk to a cluster. `io.murmur.backup.export` reads keys from a cluster, and
/// `io.murmur.backup.load` writes keys to a cluster.
@NullMarked
package io.murmur.backup.archive;

import org.jspecify.annotations.NullMarked;
