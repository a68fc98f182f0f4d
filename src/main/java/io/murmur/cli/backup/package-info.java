/// `murmur backup` and its subcommands, which create and manage backups of a running cluster and copies of data
/// directories. The logic is in `io.murmur.backup` and, for copies, in `io.murmur.storage`.
///
/// `murmur restore` also uses [ArchiveOptions], and `murmur export` also uses [ReadOptions].
@NullMarked
package io.murmur.cli.backup;

import org.jspecify.annotations.NullMarked;
