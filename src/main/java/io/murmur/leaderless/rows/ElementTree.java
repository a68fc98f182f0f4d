package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.hash.Hash;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.set.Members;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The visible elements of one large collection, in the engine's B+ tree. It gives counts, ranks and the order of
/// scores. Mutable.
///
/// A delete starts a new *generation* with an empty tree. The pages of earlier generations are then freed in steps.
final class ElementTree implements StoredKeys {
    private static final int CHANGES_MAX = 256;

    /// A pseudo time under which the elements that lack a deleted sum are recorded, with the same key format as
    /// scheduled changes. It sorts after all real times.
    private static final long LACKING_SUM = -2;

    /// The pseudo time under which the names that [PartialWrites] hides are recorded.
    private static final long HIDDEN = -3;

    private static final int FLAG_ROOT = 1;
    private static final int FLAG_MAY_LACK_SUMS = 2;

    private final LocalRows rows;
    private final Key owner;

    private long generation;
    private @Nullable Item root;
    private long bytes;
    private long count;
    private boolean mayLackSums;

    /// The earliest time at which a field changes its value, because one of its concurrent values expires.
    private long nextChange = Expiry.NEVER;

    /// The key at which the freeing of old pages continues. It is empty if there are none.
    private byte[] firstOldPage = {};

    ElementTree(LocalRows rows, Key owner) {
        this.rows = rows;
        this.owner = owner;
    }

    long bytes() {
        return bytes;
    }

    long count() {
        return count;
    }

    /// Returns the time at which the last field expires. It is 0 if the tree is empty.
    long endsAt() {
        return root == null ? 0 : root.endsAt();
    }

    @Override
    public @Nullable Item find(Key key) {
        if (key.equals(owner)) {
            return root;
        }
        BytesReader stored = rows.getChecked(keyOf(key));
        if (stored == null && HiddenKeys.isPage(key)) {
            throw new RowStore.Damaged();
        }
        return stored == null ? null : Item.readFrom(stored);
    }

    /// Writes or removes these elements, as readers see them at `wallMillis`.
    void update(KeyType type, List<ElementState> states, long wallMillis) {
        // Nothing expires in this workspace. An expired field leaves the tree when its row is purged.
        var workspace = new Workspace(this, Long.MIN_VALUE);
        Elements elements = Elements.of(
                workspace,
                owner,
                type == KeyType.HASH
                        ? CollectionType.HASH
                        : type == KeyType.SET ? CollectionType.SET : CollectionType.SORTED_SET);
        Hash hash = type == KeyType.HASH ? new Hash(workspace, elements) : null;
        for (ElementState state : states) {
            byte[] name = state.name().bytes();
            Sibling visible = state.visible(wallMillis);
            scheduleChange(state.name(), state.changesAt(wallMillis));
            Value value = visible == null ? null : Objects.requireNonNullElse(visible.value(), Value.EMPTY);
            byte[] old = hash == null ? elements.get(HashedNames.of(name)) : hash.get(name);
            count += (value == null ? 0 : 1) - (old == null ? 0 : 1);
            bytes += (value == null ? 0 : name.length + value.length()) - (old == null ? 0 : name.length + old.length);
            if (visible == null || value == null) {
                boolean _ = hash != null
                        ? hash.remove(name)
                        : type == KeyType.SET ? new Members(elements).remove(name) : new Ranking(elements).remove(name);
            } else if (hash != null) {
                hash.putUnnumbered(name, value, state.fieldExpiryTimeOf(visible));
            } else if (type == KeyType.SET) {
                new Members(elements).add(name);
            } else {
                new Ranking(elements).put(name, Double.longBitsToDouble(new BytesReader(value.bytes()).i64()));
            }
        }
        if (hash == null) {
            elements.save();
        } else {
            hash.save();
        }
        store(workspace);
    }

    private void scheduleChange(Value name, long atMillis) {
        if (atMillis != Expiry.NEVER) {
            nextChange = Math.min(nextChange, atMillis);
            rows.putChecked(
                    changeKeyOf(atMillis)
                            .raw(ElementRows.keyOf(owner, name).elementId())
                            .toByteArray(),
                    new BytesWriter(name.length()).bytes(name.bytes()));
        }
    }

    /// Returns the key prefix of the changes that are scheduled for `atMillis`. It uses database 0, which has no
    /// pages. So these rows sort before the pages of their generation, and are freed with them.
    private BytesWriter changeKeyOf(long atMillis) {
        return startOf(generation).u8(0).i64(atMillis);
    }

    BytesWriter beginHiddenName() {
        return changeKeyOf(HIDDEN);
    }

    byte[] endOfHiddenNames() {
        return changeKeyOf(HIDDEN + 1).toByteArray();
    }

    boolean hasChangesDue(long wallMillis) {
        return nextChange <= wallMillis;
    }

    /// Returns the first fields that will change their values.
    List<Value> changingNames() {
        return nextChange == Expiry.NEVER
                ? List.of()
                : changeKeys().stream().map(this::nameAt).toList();
    }

    private Set<Value> changeKeys() {
        return rows.scan(
                        changeKeyOf(nextChange).toByteArray(),
                        changeKeyOf(Expiry.NEVER).toByteArray(),
                        CHANGES_MAX + 1)
                .keySet();
    }

    private Value nameAt(Value changeKey) {
        return Value.ofOwned(
                Objects.requireNonNull(rows.getChecked(changeKey.bytes())).bytes());
    }

    /// Removes and returns the fields whose scheduled change is due, at most `CHANGES_MAX` of them. The caller must
    /// write them to the tree again.
    List<Value> takeChanges(long wallMillis) {
        List<Value> names = new ArrayList<>();
        for (Value key : changeKeys()) {
            nextChange = new BytesReader(key.bytes())
                    .skip(startOf(generation).size() + 1)
                    .i64();
            if (nextChange > wallMillis || names.size() == CHANGES_MAX) {
                return names;
            }
            names.add(nameAt(key));
            rows.delete(key.bytes());
        }
        nextChange = Expiry.NEVER;
        return names;
    }

    /// Records whether an element [lacks a deleted sum][LocalCollection.Source#lacksSum].
    void markLackingSum(Value name, boolean isLacking) {
        mayLackSums |= isLacking;
        if (mayLackSums) {
            byte[] key = changeKeyOf(LACKING_SUM)
                    .raw(ElementRows.keyOf(owner, name).elementId())
                    .toByteArray();
            if (isLacking) {
                rows.put(key, new byte[1]);
            } else {
                rows.delete(key);
            }
        }
    }

    List<Key> rowsLackingSums(int rowsMax) {
        if (!mayLackSums) {
            return List.of();
        }
        byte[] prefix = changeKeyOf(LACKING_SUM).toByteArray();
        Set<Value> marks = rows.scan(prefix, changeKeyOf(LACKING_SUM + 1).toByteArray(), rowsMax)
                .keySet();
        mayLackSums = !marks.isEmpty();
        return marks.stream()
                .map(mark -> owner.elementRow(Arrays.copyOfRange(mark.bytes(), prefix.length, mark.length())))
                .toList();
    }

    private void store(Workspace workspace) {
        List<Key> garbage = new ArrayList<>(0);
        workspace.changes().forEach((key, item) -> {
            if (key.equals(owner)) {
                root = item;
            } else if (item == null) {
                rows.delete(keyOf(key));
            } else {
                BytesWriter out = new BytesWriter((int) item.weight());
                item.writeTo(out);
                rows.putChecked(keyOf(key), out);
                if (item.expires()) {
                    garbage.add(key);
                }
            }
        });
        for (Key marker : garbage) {
            // Looking up the expired marker frees its page.
            var collector = new Workspace(this, 0);
            boolean _ = collector.has(marker);
            store(collector);
        }
    }

    long generation() {
        return generation;
    }

    /// Continues with the pages of a later generation.
    void replaceWith(ElementTree later) {
        clear(later.generation);
        root = later.root;
        bytes = later.bytes;
        count = later.count;
        nextChange = later.nextChange;
    }

    /// Starts an empty generation.
    ///
    /// @param numberMin the lowest allowed number of the generation. It should grow with the time, in case the
    ///     previous number was lost
    void clear(long numberMin) {
        generation = Math.max(generation + 1, numberMin);
        firstOldPage = hasOldPages() ? firstOldPage : startOf(0).toByteArray();
        root = null;
        mayLackSums = false;
        bytes = 0;
        count = 0;
        nextChange = Expiry.NEVER;
    }

    boolean hasOldPages() {
        return firstOldPage.length > 0;
    }

    /// Frees at most `pagesMax` pages of earlier generations, and returns their number.
    int freeOldPages(int pagesMax) {
        NavigableMap<Value, Value> old =
                rows.scan(firstOldPage, startOf(generation).toByteArray(), pagesMax);
        old.keySet().forEach(key -> rows.delete(key.bytes()));
        firstOldPage =
                old.size() < pagesMax ? Value.EMPTY.bytes() : old.lastKey().bytes();
        return old.size();
    }

    private BytesWriter startOf(long number) {
        return rows.beginKey(LocalRows.PAGE).i64(number);
    }

    private byte[] keyOf(Key page) {
        return startOf(generation).u8(page.database()).raw(page.name()).toByteArray();
    }

    void writeTo(BytesWriter out) {
        out.varint(generation)
                .varint(bytes)
                .varint(count)
                .i64(nextChange)
                .bytes(firstOldPage)
                .u8((root == null ? 0 : FLAG_ROOT) | (mayLackSums ? FLAG_MAY_LACK_SUMS : 0));
        if (root != null) {
            root.writeTo(out);
        }
    }

    void readFrom(BytesReader in) {
        generation = in.varint();
        bytes = in.varint();
        count = in.varint();
        nextChange = in.i64();
        firstOldPage = in.bytes();
        int flags = in.u8();
        mayLackSums = (flags & FLAG_MAY_LACK_SUMS) != 0;
        root = (flags & FLAG_ROOT) == 0 ? null : Item.readFrom(in);
    }
}
