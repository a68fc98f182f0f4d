/// Tests one data directory under load, without a cluster (`load-tests/run resources storage-engine`). It shows whether
/// a million keys fit into a node's memory and disk limits, and how fast the directory opens after kill -9.
///
/// [StorageLoad] is the command. It starts child processes ([Filler]) that have a node's heap size and write as a
/// lane does: they append packed journal records with their rows, take snapshots, and delete old journal records.
@NullMarked
package io.murmur.load.storage;

import org.jspecify.annotations.NullMarked;
