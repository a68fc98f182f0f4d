/// Keeps a folder equal on several machines. `src/docs/develop/java-tutorial.md` explains the design.
///
/// [FolderSync] is the program, and [Synchronizer] is the place to start reading.
///
/// Two concurrent edits both stay, one under a conflict name. An edit also survives a concurrent deletion or rename.
///
/// The example has these limits:
///
/// - Unused chunks are never deleted, so the cluster grows with every edit.
/// - Each round reads the whole catalog, about 150 bytes per file. For more than a few thousand files, split it over
///   several keys.
/// - A file's list of chunks is one value. The default limit of 16 MiB allows files of about 20 GB.
/// - It copies only the names and contents of regular files: no permissions, times, links or empty directories. Names
///   that differ only in case need a case-sensitive file system, and names outside ASCII need a UTF-8 locale.
/// - A `passive` write is acknowledged by one node. If that node loses its disk before it has replicated a chunk,
///   restart the program on a machine that has the file. It then uploads the chunk again.
/// - It cannot lock out other programs. A write is lost if it falls between the last check and the replacement of a
///   file, or goes to a file that was opened before the replacement. A link that is created in that instant is
///   followed.
/// - Deleted files are deleted everywhere, also if `rm -r` or an unmounted subdirectory removes them. Stop the
///   program before you remove its folder. If you start it on an empty mount point, it downloads all files there.
@NullMarked
package io.murmur.examples.foldersync;

import org.jspecify.annotations.NullMarked;
