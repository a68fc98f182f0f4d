/// Keeps the target cluster in sync with a running Redis. [Follower] applies the changes, [CutOver] ends the
/// replication when the cluster takes over, and [Comparison] verifies the result.
///
/// The importer acts as a replica of each primary. It writes the snapshot and the following commands to disk as they
/// arrive, so a slow cluster cannot overflow the output buffer of Redis. It then applies each command in one of two
/// ways:
///
/// - It replays the command if the keys are in a `raft` namespace with a single group. Up to 1,000 commands form a
///   transaction, which `KV.ONCE` executes exactly once.
/// - Otherwise it fetches the current values of the keys from Redis, and skips the pending commands that these values
///   already include. It also does this for keys that the cluster had before, for commands that Murmur lacks or
///   rejects, and for changes to the expiry time of a hash field.
///
/// Keys have their real expiry times throughout the import. A key can therefore expire in the cluster while its
/// renewal is still waiting on disk. The importer notices that the key is missing when it applies the next command on
/// the key, and copies the key again.
@NullMarked
package io.murmur.backup.migrate.follow;

import org.jspecify.annotations.NullMarked;
