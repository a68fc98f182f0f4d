package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ListNames;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes the content of another key or of a dump in one step, so that a failure leaves the old value in place. Like
/// `SET`, it supersedes the history that the write has seen.
///
/// The limits on elements and siblings do not apply, because the content may be the result of a merge.
///
/// @param content a string or the elements of a collection
/// @param end the expiry time or a [Lifetime] constant, but never [Lifetime#ENDLESS]
public record WriteContent(Content content, long end) implements Mutation {

    /// The first byte of the encoded write. The changes of data types begin with lower ones.
    public static final int KIND = 64;

    private static final int TYPE_STRING = 0;
    private static final int TYPE_EXPIRING_HASH = 4;
    private static final int TYPE_LIST = 5;

    public WriteContent {
        content = content instanceof Content.Items(var items) ? ListNames.ofCopy(items, 0) : content;
        Invariant.check(supports(content), "a leaderless key cannot hold this content");
    }

    /// Returns whether a leaderless key can hold this content.
    public static boolean supports(Content content) {
        return content instanceof Content.Text || content instanceof Content.Items || elementsOf(content) != null;
    }

    /// Returns the named elements of a collection, and null for any other content.
    public static Content.@Nullable Elements elementsOf(Content content) {
        if (content instanceof Content.Items(var items)) {
            return ListNames.ofCopy(items, 0);
        }
        return content instanceof Content.ExpiringHash(var entries, _)
                ? new Content.Elements(KeyType.HASH, entries)
                : content instanceof Content.Elements elements ? elements : null;
    }

    public Map<Value, Long> fieldExpiries() {
        return content instanceof Content.ExpiringHash hash ? hash.expiresAt() : Collections.emptyMap();
    }

    @Override
    public boolean isOfWholeKey() {
        return true;
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return null;
    }

    @Override
    public int events() {
        Content.Elements elements = elementsOf(content);
        return elements == null
                ? 1
                : 1 + elements.entries().size() + fieldExpiries().size();
    }

    @Override
    public long addedBytes() {
        Content.Elements elements = elementsOf(content);
        return elements == null
                ? text().length()
                : elements.entries().entrySet().stream()
                        .mapToLong(entry -> Element.OVERHEAD_BYTES
                                + entry.getKey().length()
                                + entry.getValue().length()
                                + lifetimeBytesOf(entry.getKey()))
                        .sum();
    }

    /// A lifetime repeats the name of its field, and has a causal context.
    private long lifetimeBytesOf(Value field) {
        return fieldExpiries().containsKey(field) ? 2 * Element.OVERHEAD_BYTES + field.length() : 0;
    }

    private Value text() {
        return ((Content.Text) content).value();
    }

    /// A collection is written as a delete followed by the elements. The delete stays a sibling, so that the other
    /// replicas report all that it has not superseded ([UnseenBySender]).
    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        if (!(elementsOf(content) instanceof Content.Elements(var type, var entries))) {
            return new Mutation.Set(text(), end).applyTo(current, events, terms);
        }
        StoredObject deleted = new Mutation.Delete().applyTo(current, events, terms);
        // The last writer decides the type, also against a value that the write's history does not cover.
        long hybridTime = events.laterThan(deleted, Sibling::isValue)
                .notBefore(terms.wallMillis())
                .hybridTime();
        Expiry expiry = end == Lifetime.PLAIN ? null : end == Lifetime.KEPT ? terms.expiryOf(current) : Expiry.at(end);
        List<Sibling> written = new ArrayList<>(entries.size());
        entries.forEach((name, value) -> written.add(new Sibling(
                events.dots().get(1 + written.size()),
                hybridTime,
                terms.operation(),
                type == KeyType.SET ? null : value,
                expiry,
                new Element(type, name))));
        Predicate<Sibling> isSuperseded = sibling -> {
            Element element = sibling.element();
            return element == null
                    ? sibling.isDelete() && !sibling.dot().equals(events.first())
                    : element.isIn(type) && entries.containsKey(element.name());
        };
        StoredObject after = terms.merge().applyElementChange(deleted, isSuperseded, written);
        if (!fieldExpiries().isEmpty()) {
            after = terms.merge()
                    .applyElementChange(after, _ -> false, events.asLifetimes(fieldExpiries(), after, terms));
        }
        return after;
    }

    /// Writes [#KIND] and then the rest of the write.
    public void writeTo(BytesWriter out) {
        out.u8(KIND).i64(end);
        if (!(elementsOf(content) instanceof Content.Elements(var type, var entries))) {
            out.u8(TYPE_STRING).shared(text().bytes());
            return;
        }
        Map<Value, Long> expiresAt = fieldExpiries();
        int code = type == KeyType.LIST ? TYPE_LIST : Element.codeOf(type);
        out.u8(expiresAt.isEmpty() ? code : TYPE_EXPIRING_HASH).varint(entries.size());
        entries.forEach((name, value) -> {
            out.bytes(name.bytes()).shared(value.bytes());
            if (!expiresAt.isEmpty()) {
                out.i64(expiresAt.getOrDefault(name, Expiry.NEVER));
            }
        });
    }

    /// Reads the bytes that follow [#KIND].
    ///
    /// @throws MalformedBytes when the bytes are not such a write
    public static WriteContent read(BytesReader in) {
        long end = in.i64();
        if (end < Lifetime.KEPT) {
            throw new MalformedBytes("a value expires at " + end);
        }
        int type = in.u8();
        if (type == TYPE_STRING) {
            return new WriteContent(new Content.Text(Value.ofOwned(in.bytes())), end);
        }
        int count = in.count(in.remaining());
        SequencedMap<Value, Value> entries = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            Value name = Value.ofOwned(in.bytes());
            entries.put(name, Value.ofOwned(in.bytes()));
            long atMillis = type == TYPE_EXPIRING_HASH ? in.i64() : Expiry.NEVER;
            if (atMillis != Expiry.NEVER) {
                expiresAt.put(name, atMillis);
            }
        }
        if (count == 0 || entries.size() < count) {
            throw new MalformedBytes("a collection has no element, or has an element twice");
        }
        if (type == TYPE_LIST) {
            entries.keySet().forEach(ListNames::validate);
            return new WriteContent(new Content.Elements(KeyType.LIST, entries), end);
        }
        return new WriteContent(
                expiresAt.isEmpty()
                        ? new Content.Elements(Element.typeOf(type), entries)
                        : new Content.ExpiringHash(entries, expiresAt),
                end);
    }
}
