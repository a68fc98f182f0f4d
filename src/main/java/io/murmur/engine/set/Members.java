package io.murmur.engine.set;

import io.murmur.encoding.KeyType;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.SinglePage;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// A view of the members of one set. Each member is stored as an element with a [hashed name][HashedNames] and an
/// empty value.
public record Members(Elements elements) {
    /// Up to this size, a set of integers is returned in numeric order. Redis does the same, and some programs rely
    /// on it.
    private static final int SORTED_SIZE_MAX = 512;

    public static Members of(Workspace keys, Key key) {
        return new Members(Elements.of(keys, key, CollectionType.SET));
    }

    /// Returns the row of a set in a [SinglePage].
    public static Item itemOf(Collection<Value> members, long expiresAt) {
        SinglePage page = new SinglePage();
        members.forEach(member -> page.add(HashedNames.of(member.bytes()), Value.EMPTY.bytes()));
        return new Item(page.toHead(CollectionType.SET, Value.EMPTY.bytes()), expiresAt);
    }

    public boolean contains(byte[] member) {
        return elements.get(HashedNames.of(member)) != null;
    }

    /// Adds a member.
    ///
    /// @return whether the member is new
    public boolean add(byte[] member) {
        boolean isNew = !contains(member);
        if (isNew) {
            elements.put(HashedNames.of(member), Value.EMPTY.bytes());
        }
        elements.effects().addMember(elements.key(), member);
        return isNew;
    }

    public boolean remove(byte[] member) {
        boolean existed = elements.remove(HashedNames.of(member));
        if (existed) {
            elements.effects().remove(elements.key(), KeyType.SET, member);
        }
        return existed;
    }

    public List<byte[]> all() {
        return membersOf(elements.slice(0, elements.size()));
    }

    static List<byte[]> membersOf(List<Element> stored) {
        List<byte[]> members = stored.stream().map(HashedNames::memberOf).toList();
        boolean isSmallIntegerSet =
                members.size() <= SORTED_SIZE_MAX && members.stream().allMatch(Members::isInteger);
        return isSmallIntegerSet
                ? members.stream()
                        .sorted(Comparator.comparingLong(member -> Long.parseLong(textOf(member))))
                        .toList()
                : members;
    }

    private static String textOf(byte[] member) {
        return new String(member, StandardCharsets.ISO_8859_1);
    }

    /// Returns whether a text is a 64-bit integer in the canonical form that Redis writes.
    public static boolean isInteger(byte[] text) {
        // This check rejects most texts, and is cheaper than an exception.
        if (text.length == 0 || text[0] > '9') {
            return false;
        }
        try {
            Request.ofBytes(text).number(0);
            return true;
        } catch (CommandError _) {
            return false;
        }
    }
}
