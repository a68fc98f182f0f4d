package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// The change that a write makes to its key. Implementations are immutable.
///
/// The replica that creates the write's events calls [#refusalOf], [#events] and [#applyTo], in this order.
public sealed interface Mutation permits Mutation.OfWholeKey, Mutation.Recorded, TypeChange, WriteContent {

    /// Returns why the replica must refuse the write, given its own state of the key, or null if it may execute the
    /// write.
    @Nullable
    Refusal refusalOf(StoredObject current, Terms terms);

    /// Returns the number of events that the write needs.
    default int events() {
        return 1;
    }

    /// Applies the write to `current`, using the dots and the timestamp in `events`.
    StoredObject applyTo(StoredObject current, NewEvents events, Terms terms);

    /// A write of a value, a delete or an expiry. It affects all contents of the key, regardless of their type.
    sealed interface OfWholeKey extends Mutation {

        /// Returns the written value, or null for a delete or an expiry.
        default @Nullable Value value() {
            return null;
        }

        @Override
        default @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
            return WholeKey.refusalOf(this, current, terms);
        }

        @Override
        default StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
            return WholeKey.applyTo(this, current, events, terms);
        }
    }

    /// A change that is never sent to another node, such as the effect of a command at the replica that executes
    /// it.
    non-sealed interface Recorded extends Mutation {}

    /// Replaces all contents of the key with a value.
    ///
    /// @param end the expiry time or a [Lifetime] constant, but never [Lifetime#ENDLESS]
    record Set(Value value, long end) implements OfWholeKey {}

    /// Deletes all contents of the key.
    record Delete() implements OfWholeKey {}

    /// Sets the time at which all contents of the key expire.
    ///
    /// @param end wall-clock milliseconds since 1970, or [Lifetime#ENDLESS]
    record Expire(long end) implements OfWholeKey {}

    /// Returns a write of a value that does not expire.
    static Mutation set(Value value) {
        return new Set(value, Lifetime.PLAIN);
    }

    /// Returns a write of `value` that expires at `end`. Without a value, the result is an expiry. Without a value
    /// and an expiry time, it is a delete.
    ///
    /// @param end the expiry time or a [Lifetime] constant
    static Mutation of(@Nullable Value value, long end) {
        if (value != null) {
            return new Set(value, end);
        }
        Invariant.check(end != Lifetime.KEPT, "a write without a value cannot keep the existing expiry");
        return end == Lifetime.PLAIN ? new Delete() : new Expire(end);
    }

    /// Returns the expiry time of the key after this write, or a [Lifetime] constant.
    default long end() {
        return Lifetime.PLAIN;
    }

    /// Returns an estimate of the bytes that this write adds to an object, or 0 if they are few.
    default long addedBytes() {
        return this instanceof Set(var value, _) ? value.length() : 0;
    }

    /// Returns whether this is an increment, whose reply is the new number.
    default boolean isIncrement() {
        return false;
    }

    /// Returns whether this write removes the key or some of its elements, or changes when they expire.
    default boolean isRemoval() {
        return this instanceof Delete || this instanceof Expire;
    }

    /// Returns whether this write affects the whole key. A retry of such a write changes nothing that the first
    /// attempt has not changed.
    default boolean isOfWholeKey() {
        return this instanceof OfWholeKey;
    }

    /// Returns whether this write replaces the key's contents, instead of building on them.
    default boolean replacesKey() {
        return isOfWholeKey() && !(this instanceof Expire);
    }

    /// Returns whether the reply reports what the write changed, and so depends on the order of writes. Concurrent
    /// writes of this kind must be executed one after the other. For example, the first of two `DEL` commands
    /// counts the key, and the second does not.
    default boolean replyDependsOnOrder() {
        return !(this instanceof Set || this instanceof Expire);
    }
}
