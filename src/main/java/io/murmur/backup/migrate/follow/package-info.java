/// Keeps the target cluster equal to a running Redis ([io.murmur.backup.migrate.follow.Follower]), ends that at the
/// cut-over ([io.murmur.backup.migrate.follow.CutOver]), and compares both
/// ([io.murmur.backup.migrate.follow.Comparison]).
///
/// The importer is a replica of each primary. It writes the snapshot and the following commands to disk as they
/// arrive, so a slow cluster cannot overflow the output buffer of Redis. It then applies each command in one of two
/// ways:
///
/// - It executes the command again, if the keys are in a `raft` namespace with a single group. Up to 1,000 commands
///   form a transaction, which `KV.ONCE` executes exactly once.
/// - Otherwise it fetches the current values of the keys from Redis, and skips the waiting commands that these values
///   already include. This also applies to keys that the cluster had before, commands that Murmur lacks or refuses,
///   and changes of the expiry time of a field.
///
/// Keys have their true expiry times throughout. A key can therefore expire in the cluster although Redis has renewed
/// it, because the renewal is still waiting on disk. The importer notices that the key is missing when it applies the
/// next command on it, and copies the key again.
@NullMarked
package io.murmur.backup.migrate.follow;

import org.jspecify.annotations.NullMarked;
