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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The whole state of one key at one replica: the causal context, and the siblings that are alive, ordered by
/// dot.
///
/// A deleted key has no value. An expired value stays until it is superseded or purged; only reads take the
/// time into account. Immutable and safe to share. The encoded form is computed at most once, because storage,
/// digests and messages to the other replicas all need it.
public final class StoredObject {

    /// The state of a key that was never written.
    public static final StoredObject ABSENT = new StoredObject(VersionVector.EMPTY, List.of(), Totals.EMPTY);

    private static final Comparator<Sibling> LAST_WRITER_FIRST =
            ((Comparator<Sibling>) Sibling::compareAsWriters).reversed();

    private final VersionVector context;
    private final List<Sibling> siblings;
    private final Totals superseded;
    private final List<Sibling> expiries;
    private volatile byte @Nullable [] encoded;

    private StoredObject(VersionVector context, List<Sibling> siblings, Totals superseded) {
        this.superseded = superseded;
        this.context = context;
        this.siblings = siblings;
        this.expiries = expiriesOf(siblings);
    }

    /// Collects the expiry events once: most objects have none, and even objects with thousands of elements
    /// have few.
    private static List<Sibling> expiriesOf(List<Sibling> siblings) {
        List<Sibling> expiries = List.of();
        for (Sibling sibling : siblings) {
            if (sibling.isExpiry()) {
                expiries = expiries.isEmpty() ? new ArrayList<>(2) : expiries;
                expiries.add(sibling);
            }
        }
        return expiries;
    }

    /// An object of `context` and `siblings`. The siblings must be ordered by dot and covered by the context.
    public static StoredObject of(VersionVector context, List<Sibling> siblings) {
        return of(context, siblings, Totals.EMPTY);
    }

    /// The same for a key that has been incremented.
    ///
    /// @param superseded the superseded increments of each actor
    public static StoredObject of(VersionVector context, List<Sibling> siblings, Totals superseded) {
        for (int i = 0; i < siblings.size(); i++) {
            context.requireCovers(siblings.get(i).dot());
            Invariant.check(
                    i == 0
                            || siblings.get(i - 1)
                                            .dot()
                                            .compareTo(siblings.get(i).dot())
                                    < 0,
                    "siblings are ordered by dot");
        }
        return new StoredObject(context, List.copyOf(siblings), superseded);
    }

    /// The object with the canonical encoding `encoded`. For [ObjectCodec] only.
    static StoredObject decoded(VersionVector context, List<Sibling> siblings, Totals superseded, byte[] encoded) {
        StoredObject object = new StoredObject(context, siblings, superseded);
        object.encoded = encoded;
        return object;
    }

    /// This object with only some of its siblings, otherwise unchanged.
    ///
    /// @param left in the order of [#siblings]
    public StoredObject only(List<Sibling> left) {
        return new StoredObject(context, List.copyOf(left), superseded);
    }

    public VersionVector context() {
        return context;
    }

    public List<Sibling> siblings() {
        return siblings;
    }

    /// The superseded increments of each actor.
    public Totals superseded() {
        return superseded;
    }

    /// The full causal history of this object. A write with this history supersedes everything that the object
    /// holds.
    public CausalPast past() {
        Totals totals = superseded;
        List<ElementTotals.Entry> standing = new ArrayList<>(0);
        for (Sibling sibling : siblings) {
            if (sibling.part() instanceof RunningTotal added) {
                Element element = added.element();
                if (element == null) {
                    totals = totals.with(new Totals.Entry(sibling.dot(), added.total()));
                } else {
                    standing.add(new ElementTotals.Entry(element, sibling.dot(), added.total(), sibling.dot()));
                }
            }
        }
        boolean isOfElements = !standing.isEmpty();
        return new CausalPast(
                context, isOfElements ? totals.with(totals.ofElements().and(standing)) : totals);
    }

    /// Whether the key was ever written, as far as this replica knows.
    public boolean isKnown() {
        return context.size() > 0;
    }

    /// Whether there is a value, expired or not.
    public boolean isAlive() {
        for (Sibling sibling : siblings) {
            if (sibling.isValue()) {
                return true;
            }
        }
        return false;
    }

    /// Whether a reader sees a value at this time.
    public boolean isAliveAt(long wallMillis) {
        return isAlive() && expiresAt() > wallMillis;
    }

    /// Wall-clock milliseconds from which all values have expired; [Expiry#NEVER] if one does not expire. The
    /// result has no meaning for an object without values.
    public long expiresAt() {
        long latest = Long.MIN_VALUE;
        for (Sibling sibling : siblings) {
            if (sibling.isValue()) {
                latest = Math.max(latest, endOf(sibling));
            }
        }
        return latest;
    }

    /// Wall-clock milliseconds from which readers no longer see this value.
    ///
    /// An expiry event that applies to the value overrides the value's own expiry, unless a later expiry event
    /// overrides that event. Among concurrent expiry events the latest time counts. An expiry that had passed
    /// before the next one was issued stays in force, so expired values never come back.
    public long endOf(Sibling value) {
        Expiry own = value.expiry();
        long ownEnd = own == null ? Expiry.NEVER : own.atMillis();
        long said = Expiry.NEVER;
        long end = Long.MIN_VALUE;
        long passed = Expiry.NEVER;
        for (Sibling sibling : expiries) {
            if (sibling.ends(value)) {
                long at = atMillis(sibling);
                long next = nextSaid(sibling);
                said = Math.min(said, saidAt(sibling));
                end = next == Expiry.NEVER ? Math.max(end, at) : end;
                passed = at <= next && next != Expiry.NEVER ? Math.min(passed, at) : passed;
            }
        }
        if (end == Long.MIN_VALUE || ownEnd <= said) {
            return ownEnd;
        }
        return Math.min(end, passed);
    }

    private static long atMillis(Sibling expiry) {
        return Objects.requireNonNull(expiry.expiry()).atMillis();
    }

    private static long saidAt(Sibling expiry) {
        return Objects.requireNonNull(expiry.expiry()).saidMillis();
    }

    /// When the first expiry event was issued that overrides this one; [Expiry#NEVER] if there is none.
    private long nextSaid(Sibling expiry) {
        long next = Expiry.NEVER;
        for (Sibling sibling : expiries) {
            if (sibling.isAbout(expiry.dot())) {
                next = Math.min(next, saidAt(sibling));
            }
        }
        return next;
    }

    /// The siblings that a reader sees, ordered by (time, actor, value), greatest first.
    ///
    /// Only values are included, and only one per operation, even if two coordinators carried it out. Under
    /// last-writer-wins the result has at most one: it is empty if the last writer deleted the key or its value
    /// has expired. Increments (`CounterView`) and HyperLogLog additions (`Registers`) are combined into the
    /// values. Elements of collections are not included.
    ///
    /// @param wallMillis the time at which expiry is judged
    public List<Sibling> visible(ConflictRule rule, long wallMillis) {
        List<Sibling> ordered = new ArrayList<>(siblings);
        ordered.removeIf(sibling -> sibling.isExpiry() || sibling.part() != null);
        ordered.sort(LAST_WRITER_FIRST);
        List<Sibling> visible = new ArrayList<>(ordered.size());
        if (rule == ConflictRule.LAST_WRITER && !ordered.isEmpty()) {
            ordered = ordered.subList(0, 1);
        }
        for (Sibling sibling : ordered) {
            boolean repeats =
                    visible.stream().anyMatch(shown -> shown.operation().equals(sibling.operation()));
            if (sibling.isValue() && !repeats && endOf(sibling) > wallMillis) {
                visible.add(sibling);
            }
        }
        return withParts(visible, wallMillis);
    }

    private List<Sibling> withParts(List<Sibling> visible, long wallMillis) {
        TreeMap<Integer, Sibling> lastOfKind = new TreeMap<>(Comparator.reverseOrder());
        for (Sibling sibling : siblings) {
            Part part = sibling.part();
            if (part != null && part.element() == null && endOf(sibling) > wallMillis) {
                lastOfKind.merge(part.kind(), sibling, Sibling::later);
            }
        }
        List<Sibling> shown = visible;
        for (Sibling last : lastOfKind.values()) {
            shown = addedTo(shown, last, wallMillis);
        }
        return shown;
    }

    /// Combines parts with the visible values. Parts without a value are shown as if their last writer had
    /// written the result.
    private List<Sibling> addedTo(List<Sibling> visible, Sibling last, long wallMillis) {
        Part part = Objects.requireNonNull(last.part());
        List<Sibling> shown = new ArrayList<>(Math.max(1, visible.size()));
        for (Sibling sibling : visible.isEmpty() ? List.of(last) : visible) {
            Value value = part.addedTo(visible.isEmpty() ? null : sibling.value(), this, wallMillis);
            shown.add(value == null ? sibling : sibling.showing(value));
        }
        return shown;
    }

    /// The data type of the key for its readers: the type that the last writer used, among the siblings that are
    /// visible. Null if nothing is visible.
    ///
    /// @param rule which of several plain values is shown
    /// @param wallMillis the time at which expiry is judged
    public @Nullable KeyType typeAt(ConflictRule rule, long wallMillis) {
        Sibling last = null;
        boolean hasOthers = false;
        for (Sibling sibling : siblings) {
            if (sibling.element() == null) {
                hasOthers = true;
            } else if (!sibling.isRemoval() && endOf(sibling) > wallMillis) {
                last = last == null ? sibling : Sibling.later(last, sibling);
            }
        }
        List<Sibling> plain = hasOthers ? visible(rule, wallMillis) : List.of();
        boolean isPlain = !plain.isEmpty() && (last == null || Sibling.compareAsWriters(plain.getFirst(), last) > 0);
        Element element = last == null ? null : last.element();
        return isPlain ? KeyType.STRING : element == null ? null : element.type();
    }

    /// Whether the event `dot` is one of the siblings.
    public boolean holds(Dot dot) {
        return find(dot) != null;
    }

    /// The sibling `dot`; null if there is none.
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

    /// The canonical encoding ([ObjectCodec]); equal objects have equal bytes. The array is shared: do not
    /// modify it.
    public byte[] encoded() {
        byte[] bytes = encoded;
        if (bytes == null) {
            bytes = ObjectCodec.encode(this);
            encoded = bytes;
        }
        return bytes;
    }

    /// Estimated memory in bytes after the object was read or received. Counts the encoded form and the decoded
    /// values; 0 for a key that was never written.
    public long weight() {
        return isKnown() ? 2L * encoded().length : 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredObject that
                && context.equals(that.context)
                && siblings.equals(that.siblings)
                && superseded.equals(that.superseded);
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
