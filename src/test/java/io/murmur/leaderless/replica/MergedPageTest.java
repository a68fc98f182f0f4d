package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply.RowsListed;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Keys that are listed without a read must be the same that reads would show.
class MergedPageTest {

    private static final List<Key> KEYS = IntStream.range(0, 6)
            .mapToObj(number -> Key.of("k" + number))
            .sorted()
            .toList();
    private static final long NOW = 1000;
    private static final int DOUBTED_MAX = 64;

    private static ListedRow living(int key) {
        return new ListedRow(KEYS.get(key), key, Visibility.LIVING);
    }

    /// The last page of a replica's listing.
    private static RowsListed lastPage(ListedRow... rows) {
        return new RowsListed(1, List.of(rows), 0, true);
    }

    /// A page that ends before `key`, with more pages to follow.
    private static RowsListed pageBefore(int key, ListedRow... rows) {
        return new RowsListed(1, List.of(rows), KEYS.get(key).hash(), false);
    }

    private static MergedPage merge(RowsListed... pages) {
        return MergedPage.of(List.of(pages), DOUBTED_MAX);
    }

    private static List<Key> keys(Integer... numbers) {
        return List.of(numbers).stream().map(KEYS::get).toList();
    }

    @Test
    void showsKeysThatAllReplicasHaveWithoutARead() {
        assertEquals(
                new MergedPage(keys(0, 1), List.of(), 0, true),
                merge(lastPage(living(0), living(1)), lastPage(living(0), living(1))));
        assertEquals(new MergedPage(List.of(), List.of(), 0, true), merge(lastPage(), lastPage()));
    }

    @Test
    void requiresAReadForKeysThatOneReplicaLacks() {
        assertEquals(
                new MergedPage(keys(0, 1, 2), keys(0, 2), 0, true),
                merge(lastPage(living(1), living(2)), lastPage(living(0), living(1))));
    }

    @Test
    void endsWhereTheShortestPageEnds() {
        MergedPage page =
                merge(pageBefore(2, living(0), living(1)), lastPage(living(0), living(1), living(2), living(3)));
        assertEquals(new MergedPage(keys(0, 1), List.of(), KEYS.get(2).hash(), false), page);
        // The first page reaches further than the second, so it is cut where the second ends.
        page = merge(pageBefore(4, living(0)), pageBefore(1, living(0)), lastPage());
        assertEquals(new MergedPage(keys(0), keys(0), KEYS.get(1).hash(), false), page);
    }

    @Test
    void endsAfterALimitedNumberOfDoubtedKeys() {
        RowsListed full = lastPage(living(0), living(1), living(2), living(3));
        MergedPage page = MergedPage.of(List.of(full, lastPage(living(1))), 2);
        assertEquals(new MergedPage(keys(0, 1, 2), keys(0, 2), KEYS.get(3).hash(), false), page);
        // Keys after the last doubted one are left for the next page, even if all replicas agree on them.
        page = MergedPage.of(List.of(full, lastPage(living(3))), 1);
        assertEquals(new MergedPage(keys(0), keys(0), KEYS.get(1).hash(), false), page);
    }

    /// A key that is listed without doubt must have a value in the merged object, and a key that is left out
    /// must have none. All triples of the sample objects are tried, with causal and concurrent writes among
    /// them.
    @Test
    void agreesWithTheMergeOfTheObjects() {
        List<StoredObject> objects = objects();
        ObjectMerge merge = new ObjectMerge(Safeguards.ALL);
        int doubted = 0;
        int shown = 0;
        for (StoredObject one : objects) {
            for (StoredObject other : objects) {
                for (StoredObject third : objects) {
                    StoredObject merged = merge.merge(merge.merge(one, other), third);
                    MergedPage page = merge(pageOf(one), pageOf(other), pageOf(third));
                    doubted += page.uncertainKeys().size();
                    shown += page.keys().size();
                    boolean isSure = page.uncertainKeys().isEmpty();
                    assertTrue(!isSure || merged.isAliveAt(NOW) == !page.keys().isEmpty(), one + " " + other);
                }
            }
        }
        assertTrue(doubted > 0 && shown > doubted);
        assertTrue(doubted < objects.size() * objects.size() * objects.size());
    }

    /// One replica holds an expired value. Another holds only the event that removed its expiry. Merged, the
    /// value is alive.
    @Test
    void doubtsAnExpiredKeyThatAnotherReplicaMayHaveExtended() {
        StoredObject ended = objects().get(2);
        StoredObject persisted = objects().get(3);
        assertFalse(ended.isAliveAt(NOW) || persisted.isAliveAt(NOW));
        assertTrue(new ObjectMerge(Safeguards.ALL).merge(ended, persisted).isAliveAt(NOW));
        assertEquals(keys(0), merge(pageOf(ended), pageOf(persisted)).uncertainKeys());
    }

    private static RowsListed pageOf(StoredObject object) {
        RowPage page = new RowPage(new ReplicaRequest.ListRows(new Routing(1, 0, 0), 0, 10, NOW, 0));
        if (object.isKnown()) {
            page.add(KEYS.getFirst(), IndexRow.of(object));
        }
        return page.toReply();
    }

    private static Dot dot(long node) {
        return new Dot(new ActorId(new NodeId(node), 1), 1);
    }

    private static StoredObject object(VersionVector before, Sibling... siblings) {
        VersionVector context = before;
        for (Sibling sibling : siblings) {
            context = context.with(sibling.dot());
        }
        return StoredObject.of(context, List.of(siblings));
    }

    private static Sibling sibling(long node, @Nullable String value, @Nullable Expiry expiry) {
        return new Sibling(dot(node), node, new OperationId(1, node), value == null ? null : Value.of(value), expiry);
    }

    private static List<StoredObject> objects() {
        VersionVector none = VersionVector.EMPTY;
        VersionVector first = none.with(dot(1));
        VersionVector both = first.with(dot(2));
        Sibling expired = sibling(1, "v", Expiry.at(NOW - 1));
        Sibling persist = sibling(3, null, new Expiry(Expiry.NEVER, 1, first));
        Sibling element =
                new Sibling(dot(8), 8, new OperationId(1, 8), null, null, new Element(KeyType.SET, Value.of("m")));
        List<StoredObject> objects = new ArrayList<>(List.of(
                StoredObject.ABSENT,
                object(none, sibling(1, "v", null)),
                object(none, expired),
                object(none, persist),
                object(none, expired, persist),
                object(first, sibling(4, null, null)),
                object(none, sibling(5, null, null)),
                object(none, sibling(2, "w", null)),
                object(none, sibling(1, "v", null), sibling(2, "w", null)),
                object(both, sibling(6, null, null)),
                object(both, sibling(7, "x", Expiry.at(NOW + 1))),
                object(none, element),
                object(none.with(dot(8)), sibling(9, null, null))));
        assertEquals(
                objects.size(),
                new TreeSet<>(objects.stream().map(Object::toString).toList()).size());
        return objects;
    }
}
