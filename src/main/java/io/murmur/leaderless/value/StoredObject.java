package io.murmur.leaderless.value;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The whole state of one key on one replica, called its *object*. It consists of a causal context and the siblings,
/// ordered by dot. The [Sibling]s are the events that have not been superseded, and the context says which events the
/// replica has seen.
///
/// The object of a deleted key has no value. An expired value stays in the object until it is superseded or purged,
/// because only reads take the time into account.
///
/// Objects are immutable and may be shared between threads. The encoded form is cached, because storage, digests and
/// the messages to other replicas all need it. That doubles the memory, so the largest objects are encoded
/// each time instead.
public final class StoredObject {

    /// The state of a key that was never written.
    public static final StoredObject ABSENT = new StoredObject(VersionVector.EMPTY, List.of(), Totals.EMPTY);

    /// The length of an encoding from which a few copies of it can fill a small heap.
    public static final int HUGE_BYTES = 4 << 20;

    /// The longest encoding that is cached. It has room for the largest value that the default settings allow.
    private static final int CACHED_BYTES_MAX = 17 << 20;

    private static final Comparator<Sibling> LAST_WRITER_FIRST =
            ((Comparator<Sibling>) Sibling::compareByWriteOrder).reversed();

    private final VersionVector context;
    private final List<Sibling> siblings;
    private final Totals superseded;
    private final List<Sibling> expiries;
    private final List<Sibling> rowSpans;
    private final @Nullable FieldLifetimes lifetimes;
    private final Deadlines deadlines;
    private final long expiresAt;
    private final long firstExpiresAt;
    private final int valueBytes;
    private final boolean isAlive;
    /// The type of the collection if all values are its elements, and otherwise null.
    private final @Nullable KeyType onlyType;

    private volatile byte @Nullable [] encoded;
    /// The length of the encoding, or 0 if it is not known yet.
    private int encodedBytes;
    private @Nullable ObjectDigest digest;
    /// The result of [#contentDigest], or 0.
    private volatile long contentDigest;

    private StoredObject(VersionVector context, List<Sibling> siblings, Totals superseded) {
        this.superseded = superseded;
        this.context = context;
        this.siblings = siblings;
        this.expiries = expiriesOf(siblings);
        this.deadlines = Deadlines.among(siblings, superseded);
        this.lifetimes = FieldLifetimes.among(siblings);
        // Each write asks for these several times, and a collection has thousands of siblings.
        long latest = Long.MIN_VALUE;
        long earliest = Expiry.NEVER;
        int bytes = 0;
        boolean hasValue = false;
        KeyType type = null;
        List<Sibling> spans = List.of();
        for (int i = 0; i < siblings.size(); i++) {
            Sibling sibling = siblings.get(i);
            bytes += sibling.length();
            if (sibling.part() instanceof RowSpan) {
                spans = new ArrayList<>(spans);
                spans.add(sibling);
            }
            type = sibling.isValue() ? commonType(type, sibling.element()) : type;
            if (sibling.isValue()) {
                hasValue = true;
                long expiryTime = expiryTimeOf(sibling);
                latest = Math.max(latest, expiryTime);
                earliest = Math.min(earliest, expiryTime);
            }
        }
        this.rowSpans = spans;
        this.expiresAt = latest;
        this.firstExpiresAt = earliest;
        this.valueBytes = bytes;
        this.isAlive = hasValue;
        this.onlyType = type == KeyType.STRING ? null : type;
    }

    /// Returns the type that an element shares with the earlier ones, or [KeyType#STRING] if there is none.
    private static KeyType commonType(@Nullable KeyType earlier, @Nullable Element element) {
        return element != null && (earlier == null || earlier == element.type()) ? element.type() : KeyType.STRING;
    }

    /// Returns the expiry events among the siblings. They are collected only once, because most objects have none,
    /// and even objects with thousands of elements have few.
    private static List<Sibling> expiriesOf(List<Sibling> siblings) {
        List<Sibling> expiries = List.of();
        for (int i = 0; i < siblings.size(); i++) {
            Sibling sibling = siblings.get(i);
            if (sibling.isExpiry()) {
                // Allocate a list only when the first expiry is found.
                expiries = expiries.isEmpty() ? new ArrayList<>(2) : expiries;
                expiries.add(sibling);
            }
        }
        return expiries;
    }

    /// Returns an object with this context and these siblings. The siblings must be ordered by dot, and the context
    /// must cover them.
    public static StoredObject of(VersionVector context, List<Sibling> siblings) {
        return of(context, siblings, Totals.EMPTY);
    }

    /// Returns an object for a key that has been incremented. The siblings must be ordered by dot, and the context
    /// must cover them.
    ///
    /// @param superseded the superseded increments of each writer
    public static StoredObject of(VersionVector context, List<Sibling> siblings, Totals superseded) {
        for (int i = 0; i < siblings.size(); i++) {
            Dot dot = siblings.get(i).dot();
            Dot next = i + 1 < siblings.size() ? siblings.get(i + 1).dot() : null;
            boolean isLastOfWriter = next == null || !next.actor().equals(dot.actor());
            if (isLastOfWriter) {
                context.requireCovers(dot);
            }
            Invariant.check(
                    next == null || (isLastOfWriter ? dot.compareTo(next) < 0 : dot.counter() < next.counter()),
                    "the siblings of an object must be ordered by dot");
        }
        return new StoredObject(context, List.copyOf(siblings), superseded);
    }

    /// Returns the object whose canonical encoding is `encoded`. Only [ObjectCodec] may call this.
    static StoredObject decoded(VersionVector context, List<Sibling> siblings, Totals superseded, byte[] encoded) {
        StoredObject object = new StoredObject(context, siblings, superseded);
        object.cache(encoded);
        return object;
    }

    /// Returns a copy of this object that has only some of its siblings.
    ///
    /// @param kept the siblings to keep, in the order of [#siblings]
    public StoredObject withSiblings(List<Sibling> kept) {
        return new StoredObject(context, List.copyOf(kept), superseded);
    }

    public VersionVector context() {
        return context;
    }

    public List<Sibling> siblings() {
        return siblings;
    }

    /// Returns whether this is the head of a large collection, which has elements in rows of their own.
    public boolean hasRows() {
        return !rowSpans.isEmpty();
    }

    /// Returns the siblings that are [RowSpan]s. The caller must not modify the list.
    public List<Sibling> rowSpans() {
        return rowSpans;
    }

    /// Returns the expiry events. The caller must not modify the list.
    public List<Sibling> expiries() {
        return expiries;
    }

    /// Returns the superseded increments of each writer.
    public Totals superseded() {
        return superseded;
    }

    /// Returns the full causal history of this object. A write with this history supersedes all siblings of the
    /// object.
    public CausalPast past() {
        Totals totals = superseded;
        List<ElementTotals.Entry> liveIncrements = new ArrayList<>(0);
        for (Sibling sibling : siblings) {
            if (sibling.part() instanceof RunningTotal runningTotal) {
                Element element = runningTotal.element();
                if (element == null) {
                    totals = totals.with(new Totals.Entry(sibling.dot(), runningTotal));
                } else {
                    liveIncrements.add(new ElementTotals.Entry(element, sibling.dot(), runningTotal, sibling.dot()));
                }
            }
        }
        for (Sibling span : rowSpans) {
            liveIncrements.add(RowSpan.supersededUpTo(span.dot(), span.dot()));
        }
        boolean hasElementIncrements = !liveIncrements.isEmpty();
        return new CausalPast(
                context,
                hasElementIncrements ? totals.with(totals.ofElements().withLiveIncrements(liveIncrements)) : totals);
    }

    /// Returns whether the key was ever written, as far as this replica knows.
    public boolean isKnown() {
        return isAlive || context.size() > 0;
    }

    /// Returns whether the object has a value, even an expired one.
    public boolean isAlive() {
        return isAlive;
    }

    /// Returns whether a reader sees a value at the given time.
    public boolean isAliveAt(long wallMillis) {
        return isAlive() && expiresAt() > wallMillis;
    }

    /// Returns the wall-clock time in milliseconds from which all values have expired, or [Expiry#NEVER] if a value
    /// does not expire. The result has no meaning for an object without values.
    public long expiresAt() {
        return expiresAt;
    }

    /// Returns the wall-clock time in milliseconds at which `value` expires, with its key or as a field.
    public long expiryTimeOf(Sibling value) {
        return Math.min(keyExpiryTimeOf(value), fieldExpiryTimeOf(value));
    }

    /// Returns the wall-clock time in milliseconds at which `value` expires with its key.
    public long keyExpiryTimeOf(Sibling value) {
        return deadlines.expiryTimeOf(value);
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    /// Returns whether the object still holds a value that has expired, with its key or as a field.
    public boolean holdsExpiredAt(long wallMillis) {
        return firstExpiresAt <= wallMillis;
    }

    /// Returns the expiry time that `TTL` shows, or [Long#MIN_VALUE] if the key does not exist. It is the latest
    /// time at which a value expires with the key. A value counts even while a value of another type hides it.
    public long expiryTimeAt(ConflictRule rule, long wallMillis) {
        return keyExpiryTime(lostToLastWriter(rule).negate(), wallMillis);
    }

    /// Selects the plain values and deletes that readers never see, because a later one wins.
    public Predicate<Sibling> lostToLastWriter(ConflictRule rule) {
        Predicate<Sibling> isPlain = sibling -> sibling.isPlainValue() || sibling.isDelete();
        Sibling winner = rule == ConflictRule.LAST_WRITER
                ? siblings.stream()
                        .filter(isPlain)
                        .max(Sibling::compareByWriteOrder)
                        .orElse(null)
                : null;
        return winner == null
                ? _ -> false
                : isPlain.and(sibling -> !sibling.dot().equals(winner.dot()));
    }

    /// Returns the expiry time that `value` has as the field of a hash, or [Expiry#NEVER].
    public long fieldExpiryTimeOf(Sibling value) {
        Part part = value.part();
        if (part instanceof RowSpan) {
            return RowNote.endOf(value, siblings);
        }
        long inherited = part == null ? Expiry.NEVER : part.inheritedFieldExpiry();
        return lifetimes == null ? inherited : lifetimes.expiryTimeOf(value, inherited);
    }

    /// Returns whether one of the siblings is a [FieldLifetime].
    public boolean hasFieldLifetimes() {
        return lifetimes != null;
    }

    /// Returns whether a field may expire by itself, because of a [FieldLifetime] or a time that a count has inherited.
    public boolean hasFieldExpiry() {
        for (int i = 0; i < siblings.size() && lifetimes == null; i++) {
            Part part = siblings.get(i).part();
            if (part != null && fieldExpiryTimeOf(siblings.get(i)) != Expiry.NEVER) {
                return true;
            }
        }
        return lifetimes != null;
    }

    /// Returns the latest expiry time that one of the selected values has with its key, or [Long#MIN_VALUE] if readers
    /// see none of them.
    public long keyExpiryTime(Predicate<Sibling> selector, long wallMillis) {
        long latest = Long.MIN_VALUE;
        for (int i = 0; i < siblings.size() && latest != Expiry.NEVER; i++) {
            Sibling sibling = siblings.get(i);
            if (sibling.isValue() && selector.test(sibling) && expiryTimeOf(sibling) > wallMillis) {
                latest = Math.max(latest, keyExpiryTimeOf(sibling));
            }
        }
        return latest;
    }

    /// Returns the siblings that a reader sees, with the last writer first ([Sibling#compareByWriteOrder]).
    ///
    /// The result contains only values, and only one value per operation, even if two coordinators executed that
    /// operation. Under last-writer-wins it has at most one value. It is then empty if the last writer deleted the
    /// key, or if the last writer's value has expired.
    ///
    /// Increments (`CounterView`) and additions to a HyperLogLog (`HyperLogLogAddition`) are combined into the
    /// values. The elements of collections are not included. The caller must not modify the list.
    ///
    /// @param wallMillis the time that decides whether a value has expired
    public List<Sibling> visible(ConflictRule rule, long wallMillis) {
        if (siblings.size() == 1) {
            return visibleAlone(siblings.getFirst(), wallMillis);
        }
        List<Sibling> ordered = new ArrayList<>(siblings);
        ordered.removeIf(sibling -> sibling.isExpiry() || sibling.part() != null);
        ordered.sort(LAST_WRITER_FIRST);
        List<Sibling> visible = new ArrayList<>(ordered.size());
        if (rule == ConflictRule.LAST_WRITER && !ordered.isEmpty()) {
            ordered = ordered.subList(0, 1);
        }
        Set<OperationId> operations = new TreeSet<>();
        for (Sibling sibling : ordered) {
            if (sibling.isValue() && expiryTimeOf(sibling) > wallMillis && operations.add(sibling.operation())) {
                visible.add(sibling);
            }
        }
        return withParts(visible, wallMillis);
    }

    /// Most strings and counters have one sibling, which needs no sorting.
    private List<Sibling> visibleAlone(Sibling only, long wallMillis) {
        Part part = only.part();
        if (part == null) {
            return isAliveAt(wallMillis) ? siblings : List.of();
        }
        return part.element() == null && expiryTimeOf(only) > wallMillis
                ? combineParts(List.of(), only, wallMillis)
                : List.of();
    }

    private List<Sibling> withParts(List<Sibling> visible, long wallMillis) {
        TreeMap<Integer, Sibling> lastOfKind = new TreeMap<>(Comparator.reverseOrder());
        for (Sibling sibling : siblings) {
            Part part = sibling.part();
            if (part != null && part.element() == null && expiryTimeOf(sibling) > wallMillis) {
                lastOfKind.merge(part.kind(), sibling, Sibling::lastWriter);
            }
        }
        List<Sibling> combined = visible;
        for (Sibling last : lastOfKind.values()) {
            combined = combineParts(combined, last, wallMillis);
        }
        return combined;
    }

    /// Combines the parts of one kind with the visible values. If there is no visible value, the result appears as
    /// the value of `last`, the latest of those parts.
    private List<Sibling> combineParts(List<Sibling> visible, Sibling last, long wallMillis) {
        Part part = Objects.requireNonNull(last.part());
        List<Sibling> combined = new ArrayList<>(Math.max(1, visible.size()));
        for (Sibling sibling : visible.isEmpty() ? List.of(last) : visible) {
            Value value = part.combineWith(visible.isEmpty() ? null : sibling.value(), this, wallMillis);
            combined.add(value == null ? sibling : sibling.withVisibleValue(value));
        }
        return combined;
    }

    /// Returns the data type of the key for readers, or null if nothing is visible. The type is that of the last
    /// writer among the visible siblings.
    ///
    /// @param rule decides which of several plain values readers see
    /// @param wallMillis the time that decides whether a value has expired
    public @Nullable KeyType typeAt(ConflictRule rule, long wallMillis) {
        if (onlyType != null) {
            return expiresAt > wallMillis ? onlyType : null;
        }
        Sibling last = null;
        boolean hasNonElements = false;
        for (Sibling sibling : siblings) {
            if (sibling.element() == null) {
                hasNonElements = true;
            } else if (sibling.isValue() && expiryTimeOf(sibling) > wallMillis) {
                last = last == null ? sibling : Sibling.lastWriter(last, sibling);
            }
        }
        List<Sibling> plainValues = hasNonElements ? visible(rule, wallMillis) : List.of();
        boolean isPlain = !plainValues.isEmpty()
                && (last == null || Sibling.compareByWriteOrder(plainValues.getFirst(), last) > 0);
        Element element = last == null ? null : last.element();
        return isPlain ? KeyType.STRING : element == null ? null : element.type();
    }

    /// Returns whether the event `dot` is one of the siblings.
    public boolean holds(Dot dot) {
        return find(dot) != null;
    }

    /// Returns the sibling with this dot, or null if there is none.
    public @Nullable Sibling find(Dot dot) {
        int from = 0;
        int to = siblings.size() - 1;
        while (from <= to) {
            int middle = (from + to) >>> 1;
            Sibling sibling = siblings.get(middle);
            int order = sibling.dot().compareTo(dot);
            if (order == 0) {
                return sibling;
            }
            from = order < 0 ? middle + 1 : from;
            to = order < 0 ? to : middle - 1;
        }
        return null;
    }

    /// Returns the canonical encoding ([ObjectCodec]). Equal objects have equal bytes. The array is shared, so the
    /// caller must not modify it.
    public byte[] encoded() {
        byte[] bytes = encoded;
        return bytes == null ? cache(ObjectCodec.encode(this)) : bytes;
    }

    private byte[] cache(byte[] bytes) {
        encodedBytes = bytes.length;
        if (bytes.length <= CACHED_BYTES_MAX) {
            encoded = bytes;
        } else if (contentDigest == 0) {
            contentDigest = ObjectDigest.contentOf(bytes);
        }
        return bytes;
    }

    /// Returns the length of [#encoded].
    public int encodedBytes() {
        int known = encodedBytes;
        return known == 0 ? encoded().length : known;
    }

    /// Returns the digest. It is computed once, because concurrent reads share a large object.
    ObjectDigest digest() {
        ObjectDigest known = digest;
        if (known == null) {
            known = ObjectDigest.compute(this);
            digest = known;
        }
        return known;
    }

    long contentDigest() {
        long known = contentDigest;
        if (known == 0) {
            known = ObjectDigest.contentOf(encoded());
            contentDigest = known;
        }
        return known;
    }

    /// Returns the total length of the values and elements, including concurrent and expired ones.
    public int valueBytes() {
        return valueBytes;
    }

    /// Like [#valueBytes], but includes the rows of a large collection, as its last writer knew them.
    public long bytesWithRows() {
        return Math.max(valueBytes, statedBytes());
    }

    /// Returns the size in the latest [RowSpan] or [RowNote], or 0 if the object has no rows.
    public long statedBytes() {
        long bytes = 0;
        long latest = 0;
        for (int i = 0; hasRows() && i < siblings.size(); i++) {
            Sibling sibling = siblings.get(i);
            long stated = sibling.part() instanceof RowSpan span
                    ? span.bytes()
                    : sibling.part() instanceof RowNote note ? note.bytes() : -1;
            if (stated >= 0 && sibling.hybridTime() >= latest) {
                latest = sibling.hybridTime();
                bytes = stated;
            }
        }
        return bytes;
    }

    /// Returns a lower bound for the length of [#encoded], without encoding the object.
    public long encodedBytesMin() {
        return valueBytes() + (long) ObjectCodec.SIBLING_BYTES_MIN * siblings.size();
    }

    /// Returns an estimate of the bytes that the object occupies in memory after it was read or received. The
    /// estimate covers the encoded form and the decoded values. It is 0 for a key that was never written.
    public long memoryBytes() {
        return isKnown() ? 2L * encodedBytes() : 0;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof StoredObject that
                        && context.equals(that.context)
                        && siblings.equals(that.siblings)
                        && superseded.equals(that.superseded));
    }

    @Override
    public int hashCode() {
        return 31 * context.hashCode() + siblings.hashCode();
    }

    @Override
    public String toString() {
        return "StoredObject[context=" + context + ", siblings=" + siblings
                + (superseded.isEmpty() ? "" : ", superseded=" + superseded) + "]";
    }
}
