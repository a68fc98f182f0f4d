/// Backup, restore, import and export. This code runs in the `bin/murmur` process, as a client of a running cluster.
///
/// [OnlineBackup] reads a cluster (`export`) and writes its keys to a backup target (`archive`). [ArchiveActions]
/// lists and prunes the backups in a target, and [Verification] and [Rehearsal] check them. `restore` reads keys from a
/// backup, and `migrate` reads them from Redis. Both check the keys with `fit` and write them to the cluster with
/// `load`. `follow` copies change feeds to a target, and `changes` replays them. `aws` has the settings and credentials
/// for S3.
///
/// The commands and their options are in `io.murmur.cli`. An offline copy of a data directory is made by
/// `io.murmur.storage`.
@NullMarked
package io.murmur.backup;

import org.jspecify.annotations.NullMarked;
