package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// What a write changes in its key. Immutable.
///
/// A replica calls [#refusalOf], [#events] and [#applyTo], in this order.
public sealed interface Mutation permits Mutation.OfWholeKey, TypeChange {

    /// Why this replica must refuse the write, judged by its own state of the key; null if it may carry it out.
    @Nullable
    Refusal refusalOf(StoredObject current, Terms terms);

    /// How many events the write needs.
    int events(Attempt attempt);

    /// Applies the write to the key with these events.
    Changed applyTo(StoredObject current, NewEvents events, Terms terms);

    /// A value, a delete or an expiry. It affects everything that the key holds, whatever its type.
    sealed interface OfWholeKey extends Mutation {

        /// The written value; null for a delete or an expiry.
        default @Nullable Value value() {
            return null;
        }

        @Override
        default @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
            return WholeKey.refusalOf(this, current, terms);
        }

        @Override
        default int events(Attempt attempt) {
            return 1;
        }

        @Override
        default Changed applyTo(StoredObject current, NewEvents events, Terms terms) {
            return new Changed(current, WholeKey.applyTo(this, current, events, terms));
        }
    }

    /// Replaces everything that the key holds with a value.
    ///
    /// @param end see [Lifetime]; never [Lifetime#ENDLESS]
    record Set(Value value, long end) implements OfWholeKey {}

    /// Deletes everything that the key holds.
    record Delete() implements OfWholeKey {}

    /// Sets when everything that the key holds expires.
    ///
    /// @param end wall-clock milliseconds since 1970, or [Lifetime#ENDLESS]
    record Expire(long end) implements OfWholeKey {}

    /// Writes a value that does not expire.
    static Mutation set(Value value) {
        return new Set(value, Lifetime.PLAIN);
    }

    /// A write of `value` that expires at `end`. Without a value it is an expiry, and without either a delete.
    ///
    /// @param end see [Lifetime]
    static Mutation of(@Nullable Value value, long end) {
        if (value != null) {
            return new Set(value, end);
        }
        Invariant.check(end != Lifetime.KEPT, "an expiry says when");
        return end == Lifetime.PLAIN ? new Delete() : new Expire(end);
    }

    /// When the key expires after this write, see [Lifetime].
    default long end() {
        return Lifetime.PLAIN;
    }

    /// The same write for a second attempt. An increment remembers `event`, the event of the first attempt, so that it
    /// is not added twice.
    default Mutation anew(Dot event) {
        return this;
    }

    /// Whether this is an increment. Its reply is the new number.
    default boolean isIncrement() {
        return false;
    }

    /// Whether this removes the key or some of its elements, or changes when they expire.
    default boolean isRemoval() {
        return this instanceof Delete || this instanceof Expire;
    }

    /// Whether this replaces or affects the whole key. A second attempt then changes nothing that the first one has
    /// not changed.
    default boolean isOfWholeKey() {
        return this instanceof OfWholeKey;
    }

    /// Whether the reply says what the write changed. Concurrent writes of this kind must be answered one after the
    /// other: the first of two `DEL` counts a key, the second does not.
    default boolean isAnsweredInTurn() {
        return !(this instanceof Set || this instanceof Expire);
    }
}
