/// Locks with fencing tokens (Kleppmann, "How to do distributed locking"), for any protocol that orders commands.
///
/// A lock is a visible string with an expiry time. The last token of a group and the fence of each key are hidden rows.
/// Invariants: a new token exceeds all earlier ones of its group, and a fence never falls unless an operator removes
/// it. [io.murmur.engine.lock.LockCommands] is the entry.
@NullMarked
package io.murmur.engine.lock;

import org.jspecify.annotations.NullMarked;
