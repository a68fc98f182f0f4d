package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds elements to a collection or overwrites them (`SADD`, `HSET`, `ZADD`).
///
/// @param entries one or more elements, without duplicate names
/// @param expiresAt the expiry time for the elements of a new key, in wall-clock milliseconds. With [Lifetime#KEPT],
///     the elements share the expiry of the existing elements
/// @param marksNew whether the number in the reply is a bit set of the new entries, instead of their count
public record PutElements(KeyType type, List<Entry> entries, long expiresAt, boolean marksNew)
        implements ElementChange {

    /// A flag in the kind byte of an encoded change. It means that an expiry time follows the elements.
    static final int FLAG_EXPIRING = 32;
    private static final int FLAG_MARKS_NEW = 64;

    /// An element and its value.
    ///
    /// @param value the value of a field or the score of a member. Null for a member of a set
    /// @param condition the condition of a score. Only the engine sets it, so it is never sent to another node
    public record Entry(Value name, @Nullable Value value, ConditionalScore.@Nullable Condition condition) {

        public Entry(Value name, @Nullable Value value) {
            this(name, value, null);
        }

        private Part toPart(KeyType type) {
            Element element = new Element(type, name);
            return condition == null ? element : new ConditionalScore(element, condition);
        }
    }

    public PutElements {
        entries = List.copyOf(entries);
    }

    public PutElements(KeyType type, List<Entry> entries, long expiresAt) {
        this(type, entries, expiresAt, false);
    }

    public PutElements(KeyType type, List<Entry> entries) {
        this(type, entries, Lifetime.KEPT);
    }

    @Override
    public List<Value> names() {
        return entries.stream().map(Entry::name).toList();
    }

    @Override
    public long addedBytes() {
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += Element.OVERHEAD_BYTES
                    + entry.name().length()
                    + (entry.value() == null ? 0 : entry.value().length());
        }
        return bytes;
    }

    @Override
    public @Nullable Refusal refusalOfElements(StoredObject current, Terms terms) {
        return CollectionStep.refusalIfFull(names(), current, terms);
    }

    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        Expiry expiry = expiresAt == Lifetime.KEPT ? null : Expiry.at(expiresAt);
        List<Sibling> written = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            Part element = entry.toPart(type);
            written.add(new Sibling(
                    events.dots().get(i), events.hybridTime(), terms.operation(), entry.value(), expiry, element));
        }
        return written;
    }

    /// Each element needs its own event.
    @Override
    public int events() {
        return entries.size();
    }

    /// Returns the number of elements that did not exist before.
    @Override
    public long replyNumber(StoredObject before, Terms terms) {
        return replyNumber(existingIn(before, terms.wallMillis()));
    }

    /// Returns the number in the reply if these of the elements exist already.
    public long replyNumber(Collection<Value> existing) {
        if (!marksNew) {
            return (long) entries.size() - existing.size();
        }
        long marks = 0;
        for (int i = 0; i < entries.size(); i++) {
            marks |= existing.contains(entries.get(i).name()) ? 0 : 1L << i;
        }
        return marks;
    }

    @Override
    public void writeTo(BytesWriter out) {
        out.u8(Element.codeOf(type)
                        | (expiresAt == Lifetime.KEPT ? 0 : FLAG_EXPIRING)
                        | (marksNew ? FLAG_MARKS_NEW : 0))
                .varint(entries.size());
        for (Entry entry : entries) {
            Invariant.check(entry.condition() == null, "a message cannot hold the condition of a score");
            out.bytes(entry.name().bytes());
            Value value = entry.value();
            if (value != null) {
                out.shared(value.bytes());
            }
        }
        if (expiresAt != Lifetime.KEPT) {
            out.i64(expiresAt);
        }
    }

    static PutElements read(int kind, BytesReader in) {
        KeyType type = Element.typeOf(kind & ~(FLAG_EXPIRING | FLAG_MARKS_NEW));
        int count = in.count(in.remaining());
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Value name = Value.ofOwned(in.bytes());
            entries.add(new Entry(name, type == KeyType.SET ? null : Value.ofOwned(in.bytes())));
        }
        boolean marksNew = (kind & FLAG_MARKS_NEW) != 0;
        if ((kind & FLAG_EXPIRING) == 0) {
            return new PutElements(type, entries, Lifetime.KEPT, marksNew);
        }
        long expiresAt = in.i64();
        if (expiresAt <= 0) {
            throw new MalformedBytes("the expiry time of elements must be positive");
        }
        return new PutElements(type, entries, expiresAt, marksNew);
    }
}
