package io.murmur.leaderless.value;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// An event of a key that no other known event has superseded. It is a value, a delete, an expiry of existing values,
/// or a [Part] of a data type.
///
/// A delete is a sibling without a value. It needs a dot, a time and an operation id like any other write: purging
/// uses the dot, last-writer-wins the time, and the detection of retries the id. Readers are shown values before
/// deletes.
///
/// @param hybridTime the hybrid logical clock at the event, see [io.murmur.leaderless.version.HybridTime]
/// @param operation the operation that created the event
/// @param value the written value; null for a delete, an increment, a member of a set or an expiry
/// @param expiry when the value, increment or element expires; null if it does not
/// @param part what the event adds beside others; null for an event that replaces the whole key
public record Sibling(
        Dot dot,
        long hybridTime,
        OperationId operation,
        @Nullable Value value,
        @Nullable Expiry expiry,
        @Nullable Part part) {

    /// A sibling without a part.
    public Sibling(Dot dot, long hybridTime, OperationId operation, @Nullable Value value, @Nullable Expiry expiry) {
        this(dot, hybridTime, operation, value, expiry, null);
    }

    /// A value that does not expire, or a delete.
    public Sibling(Dot dot, long hybridTime, OperationId operation, @Nullable Value value) {
        this(dot, hybridTime, operation, value, null, null);
    }

    /// The same event with this content.
    public Sibling with(@Nullable Value value, @Nullable Expiry expiry, Part part) {
        return new Sibling(dot, hybridTime, operation, value, expiry, part);
    }

    /// The running total, if this is an increment of the key itself; otherwise null.
    public @Nullable RunningTotal amount() {
        return part instanceof RunningTotal total && total.element() == null ? total : null;
    }

    /// The element that this sibling is or adds to; null if there is none.
    public @Nullable Element element() {
        return part == null ? null : part.element();
    }

    /// The running total, if this is an increment of an element; otherwise null.
    public @Nullable RunningTotal amountInElement() {
        return part instanceof RunningTotal total && total.element() != null ? total : null;
    }

    /// Whether the key exists because of this sibling. True for a value, and for any part except a removal.
    public boolean isValue() {
        return value != null || (part != null && !isRemoval());
    }

    /// Whether this is a delete of the whole key.
    public boolean isDelete() {
        return value == null && part == null && expiry == null;
    }

    /// Whether this records a removal of elements.
    public boolean isRemoval() {
        return part != null && part.isRemoval();
    }

    /// Whether a key may hold many siblings of this kind ([Part#isOneOfMany]).
    public boolean isOneOfMany() {
        return part != null && part.isOneOfMany();
    }

    /// The size in bytes of the value and the part.
    public int length() {
        return (value == null ? 0 : value.length()) + (part == null ? 0 : part.length());
    }

    /// Whether this is an expiry event for other siblings.
    public boolean isExpiry() {
        return !isValue() && expiry != null;
    }

    /// Whether this actor created the event.
    public boolean isOf(ActorId actor) {
        return dot.actor().equals(actor);
    }

    /// Whether this is a running total that includes the increment of `event`.
    public boolean includes(Dot event) {
        return part instanceof RunningTotal total
                && isOf(event.actor())
                && dot.counter() >= event.counter()
                && total.since() <= event.counter();
    }

    /// Whether this is an expiry event whose writer had seen `event`.
    public boolean isAbout(Dot event) {
        VersionVector known = expiry == null ? null : expiry.appliesTo();
        return known != null && known.covers(event);
    }

    /// Whether this expiry event applies to `other`. It applies to a value only if its writer had seen the value. A
    /// part modifies what exists instead of replacing it, so a part that began before the expiry had passed expires
    /// with the rest, even if the writer of the expiry had not seen it.
    boolean ends(Sibling other) {
        if (!isExpiry() || expiry == null) {
            return false;
        }
        long over = Math.max(expiry.atMillis(), expiry.saidMillis());
        return isAbout(other.dot) || (other.part != null && other.sinceMillis() < over);
    }

    private long sinceMillis() {
        return part instanceof RunningTotal total ? total.sinceMillis() : HybridTime.millisOf(hybridTime);
    }

    /// The same event with the value that readers see.
    public Sibling showing(Value shown) {
        return new Sibling(dot, hybridTime, operation, shown, expiry, part);
    }

    /// Orders siblings by (time, actor, value): the greatest is the last writer.
    public static int compareAsWriters(Sibling left, Sibling right) {
        int byTime = Long.compareUnsigned(left.hybridTime, right.hybridTime);
        if (byTime != 0) {
            return byTime;
        }
        int byActor = left.dot.actor().compareTo(right.dot.actor());
        return byActor != 0 ? byActor : compareValues(left.value, right.value);
    }

    /// The last writer's sibling of the two; `one` if they are equal.
    public static Sibling later(Sibling one, Sibling other) {
        return compareAsWriters(one, other) >= 0 ? one : other;
    }

    private static int compareValues(@Nullable Value left, @Nullable Value right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        }
        return left.compareTo(right);
    }
}
