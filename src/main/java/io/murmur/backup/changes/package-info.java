/// Copies, checks and replays change feeds (`src/docs/internals/backup.md`).
///
/// [FeedCopier] copies a feed into files. [MomentSearch] asks the target's `Inventory` for the routes to a [Moment],
/// [RouteReader] reads their changes, and [ReplayedKeys] applies them to the keys of a backup. [TargetCheck] reads the
/// same files without applying them.
@NullMarked
package io.murmur.backup.changes;

import org.jspecify.annotations.NullMarked;
