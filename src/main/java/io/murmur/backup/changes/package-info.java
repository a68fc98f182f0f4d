/// Continuous backup, and the restore of a moment (`src/docs/internals/changes.md`).
///
/// `FeedFollower` copies the change feeds into an archive. [MomentSearch] chooses a backup and reads the changes after
/// it, and [ReplayedKeys] applies them to the keys of that backup.
@NullMarked
package io.murmur.backup.changes;

import org.jspecify.annotations.NullMarked;
