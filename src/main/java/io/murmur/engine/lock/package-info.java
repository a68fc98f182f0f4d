/// Implements locks with fencing tokens (Kleppmann, "How to do distributed locking"), for any protocol that orders
/// commands. Start at [io.murmur.engine.lock.LockCommands].
///
/// A lock is an ordinary string key with an expiry time. The last token of a group and the fence of each key are
/// stored in hidden rows. Two invariants hold:
///
/// - A new token exceeds all earlier tokens of its group.
/// - A fence never decreases, unless an operator removes it.
@NullMarked
package io.murmur.engine.lock;

import org.jspecify.annotations.NullMarked;
