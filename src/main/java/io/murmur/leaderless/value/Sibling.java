package io.murmur.leaderless.value;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// An event of a key that no other known event has superseded. A sibling is a value, a delete, an expiry of existing
/// values, or a [Part] of a data type.
///
/// A delete is a sibling without a value. Like any other write, it needs a dot for purging, a timestamp for
/// last-writer-wins, and an operation id for the detection of retries. Readers see a value in preference to a
/// concurrent delete.
///
/// @param hybridTime the timestamp of the event, see [io.murmur.leaderless.version.HybridTime]
/// @param operation the operation that created the event
/// @param value the written value. Null for a delete, an increment, a member of a set or an expiry
/// @param expiry the time of an expiry event, or the time that is stored with a value. Null if there is none
/// @param part the content that the event adds beside other events, or null if the event replaces the whole key
public record Sibling(
        Dot dot,
        long hybridTime,
        OperationId operation,
        @Nullable Value value,
        @Nullable Expiry expiry,
        @Nullable Part part) {

    /// Creates a sibling without a part.
    public Sibling(Dot dot, long hybridTime, OperationId operation, @Nullable Value value, @Nullable Expiry expiry) {
        this(dot, hybridTime, operation, value, expiry, null);
    }

    /// Creates a value that does not expire, or a delete.
    public Sibling(Dot dot, long hybridTime, OperationId operation, @Nullable Value value) {
        this(dot, hybridTime, operation, value, null, null);
    }

    /// Returns the same event with the given content.
    public Sibling with(@Nullable Value value, @Nullable Expiry expiry, Part part) {
        return new Sibling(dot, hybridTime, operation, value, expiry, part);
    }

    /// Returns the running total if this is an increment of the key itself, and otherwise null.
    public @Nullable RunningTotal keyTotal() {
        return part instanceof RunningTotal total && total.element() == null ? total : null;
    }

    /// Returns the element that this sibling sets or increments, or null if there is none.
    public @Nullable Element element() {
        return part == null ? null : part.element();
    }

    /// Returns the name of the element whose value, count or lifetime this is, and otherwise null.
    public @Nullable Value elementName() {
        Element element = element();
        return part instanceof FieldLifetime lifetime ? lifetime.field() : element == null ? null : element.name();
    }

    /// Returns the running total if this is an increment of an element, and otherwise null.
    public @Nullable RunningTotal elementTotal() {
        return part instanceof RunningTotal total && total.element() != null ? total : null;
    }

    /// Returns whether this sibling makes the key exist. That is true of a value, and of most parts ([Part#isValue]).
    public boolean isValue() {
        return value != null || (part != null && part.isValue());
    }

    /// Returns whether this is a value that replaces the whole key, as that of `SET` does.
    public boolean isPlainValue() {
        return value != null && part == null;
    }

    /// Returns the expiry time that is stored in this event, or [Expiry#NEVER]. Readers use [Deadlines].
    public long storedExpiryTime() {
        return expiry == null ? Expiry.NEVER : expiry.atMillis();
    }

    /// Returns whether this is a delete of the whole key.
    public boolean isDelete() {
        return value == null && part == null && expiry == null;
    }

    /// Returns whether this is the delete of an eviction.
    public boolean isEviction() {
        return operation.sequence() == 0 && operation.equals(OperationId.ofEvictions(dot.actor()));
    }

    /// Returns whether a replica has created this event by itself, to correct a large collection.
    public boolean isCorrection() {
        return operation.equals(OperationId.ofCorrections(dot.actor()));
    }

    /// Returns whether the operation that created this event decided on a value that it had read.
    public boolean isDecision() {
        return operation.isDecision();
    }

    /// Returns whether this sibling records a removal of elements.
    public boolean isRemoval() {
        return part != null && part.isRemoval();
    }

    /// Returns whether a key normally holds many siblings of this kind ([Part#isOneOfMany]).
    public boolean isOneOfMany() {
        return part != null && part.isOneOfMany();
    }

    /// Returns the size of the value and the part in bytes.
    public int length() {
        return (value == null ? 0 : value.length()) + (part == null ? 0 : part.length());
    }

    /// Returns whether this is an expiry event, which sets the expiry of other siblings.
    public boolean isExpiry() {
        return expiry != null && !isValue();
    }

    /// Returns whether `actor` created this event.
    public boolean isWrittenBy(ActorId actor) {
        return dot.actor().equals(actor);
    }

    /// Returns whether this is a running total that includes the increment of `event`.
    public boolean includes(Dot event) {
        return part instanceof RunningTotal total
                && isWrittenBy(event.actor())
                && dot.counter() >= event.counter()
                && total.since() <= event.counter();
    }

    /// Returns whether this is an expiry event whose writer had seen `event`.
    public boolean expiryCovers(Dot event) {
        VersionVector writerContext = expiry == null ? null : expiry.appliesTo();
        return writerContext != null && writerContext.covers(event);
    }

    /// Returns the wall-clock time at which this event was created, or at which its count began.
    public long sinceMillis() {
        return part instanceof RunningTotal total ? total.sinceMillis() : HybridTime.millisOf(hybridTime);
    }

    /// Returns the same event with `visibleValue` as its value, for readers.
    public Sibling withVisibleValue(Value visibleValue) {
        return new Sibling(dot, hybridTime, operation, visibleValue, expiry, part);
    }

    /// Orders siblings by timestamp, then by writer, then by value. The greatest sibling wins under last-writer-wins.
    public static int compareByWriteOrder(Sibling left, Sibling right) {
        int byTime = Long.compareUnsigned(left.hybridTime, right.hybridTime);
        if (byTime != 0) {
            return byTime;
        }
        int byActor = left.dot.actor().compareTo(right.dot.actor());
        return byActor != 0 ? byActor : compareValues(left.value, right.value);
    }

    /// Returns the sibling that wins under last-writer-wins, or `first` if the two are equal.
    public static Sibling lastWriter(Sibling first, Sibling other) {
        return compareByWriteOrder(first, other) >= 0 ? first : other;
    }

    private static int compareValues(@Nullable Value left, @Nullable Value right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        }
        return left.compareTo(right);
    }
}
