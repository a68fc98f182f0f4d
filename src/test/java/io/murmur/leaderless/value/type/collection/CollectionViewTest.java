package io.murmur.leaderless.value.type.collection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how single objects are shown as hashes, sets and sorted sets. `ObjectMergeTest` covers histories.
class CollectionViewTest {

    private static final ActorId A = new ActorId(new NodeId(1), 1);
    private static final ActorId B = new ActorId(new NodeId(2), 1);
    private static final long NOW = 1000;

    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    private static Sibling element(Dot dot, KeyType type, String name, @Nullable String value) {
        return new Sibling(
                dot,
                HybridTime.atMillis(dot.counter()),
                new OperationId(8, dot.counter()),
                value == null ? null : Value.of(value),
                null,
                new Element(type, Value.of(name)));
    }

    private StoredObject put(StoredObject object, Sibling... elements) {
        StoredObject after = object;
        for (Sibling element : elements) {
            after = merge.applyElementChange(
                    after, before -> Objects.equals(element.part(), before.part()), List.of(element));
        }
        return after;
    }

    private StoredObject remove(StoredObject object, Dot dot, KeyType type, String name) {
        Sibling removal = new Sibling(
                dot, HybridTime.atMillis(dot.counter()), new OperationId(9, 9), null, null, new Element(type, null));
        return merge.applyElementChange(
                object, before -> new Element(type, Value.of(name)).equals(before.part()), List.of(removal));
    }

    private StoredObject set(StoredObject object, Dot dot, String value) {
        return merge.write(
                object,
                object.past(),
                new Sibling(dot, HybridTime.atMillis(dot.counter()), new OperationId(7, 7), Value.of(value)));
    }

    private static List<String> shown(StoredObject object, KeyType type) {
        List<String> shown = new ArrayList<>();
        CollectionView.of(object, type, NOW).forEach((name, sibling) -> shown.add(name + "=" + sibling.value()));
        return shown;
    }

    private static @Nullable KeyType type(StoredObject object) {
        return object.typeAt(ConflictRule.SIBLINGS, NOW);
    }

    @Test
    void showsElementsInTheOrderOfTheirNames() {
        StoredObject object = put(
                StoredObject.ABSENT,
                element(new Dot(A, 1), KeyType.SET, "b", null),
                element(new Dot(A, 2), KeyType.SET, "a", null));
        assertEquals(List.of("a=null", "b=null"), shown(object, KeyType.SET));
        assertEquals(List.of(), shown(object, KeyType.HASH));
        assertEquals(KeyType.SET, type(object));
        assertEquals(List.of(), object.visible(ConflictRule.SIBLINGS, NOW));
    }

    @Test
    void anAdditionWinsOverAConcurrentRemoval() {
        StoredObject first = put(StoredObject.ABSENT, element(new Dot(A, 1), KeyType.SET, "x", null));
        StoredObject removed = remove(first, new Dot(A, 2), KeyType.SET, "x");
        assertEquals(List.of(), shown(removed, KeyType.SET));
        assertNull(type(removed));
        assertEquals(List.of(), shown(merge.merge(first, removed), KeyType.SET));
        StoredObject again = put(first, element(new Dot(B, 1), KeyType.SET, "x", null));
        assertEquals(List.of("x=null"), shown(merge.merge(again, removed), KeyType.SET));
    }

    @Test
    void showsTheLastWriterOfConcurrentWritesToAField() {
        StoredObject one = put(StoredObject.ABSENT, element(new Dot(A, 1), KeyType.HASH, "f", "early"));
        StoredObject two = put(StoredObject.ABSENT, element(new Dot(B, 2), KeyType.HASH, "f", "late"));
        StoredObject both = merge.merge(one, two);
        assertEquals(List.of("f=late"), shown(both, KeyType.HASH));
        Sibling found = CollectionView.find(both, new Element(KeyType.HASH, Value.of("f")), NOW);
        assertEquals(new Dot(B, 2), found == null ? null : found.dot());
        assertNull(CollectionView.find(both, new Element(KeyType.HASH, Value.of("g")), NOW));
        assertNull(CollectionView.find(both, new Element(KeyType.SET, Value.of("f")), NOW));
    }

    @Test
    void aKeyHasTheTypeOfItsLastWrite() {
        StoredObject members = put(StoredObject.ABSENT, element(new Dot(A, 5), KeyType.SET, "x", null));
        StoredObject early = set(StoredObject.ABSENT, new Dot(B, 1), "v");
        StoredObject late = set(StoredObject.ABSENT, new Dot(B, 9), "v");
        assertEquals(KeyType.SET, type(merge.merge(members, early)));
        assertEquals(KeyType.STRING, type(merge.merge(members, late)));
        StoredObject scores = put(StoredObject.ABSENT, element(new Dot(B, 7), KeyType.SORTED_SET, "x", "1"));
        assertEquals(KeyType.SORTED_SET, type(merge.merge(members, scores)));
        assertEquals(KeyType.STRING, type(late));
        assertNull(type(StoredObject.ABSENT));
    }

    @Test
    void hidesExpiredElements() {
        Sibling ended = new Sibling(
                new Dot(A, 1), 1, new OperationId(8, 1), null, Expiry.at(NOW), new Element(KeyType.SET, Value.of("x")));
        StoredObject object = put(StoredObject.ABSENT, ended);
        assertEquals(List.of(), shown(object, KeyType.SET));
        assertNull(type(object));
        assertEquals(KeyType.SET, object.typeAt(ConflictRule.SIBLINGS, NOW - 1));
    }

    @Test
    void anElementExpiresWithItsKeyEvenIfWrittenConcurrently() {
        StoredObject object = put(
                StoredObject.ABSENT,
                element(new Dot(A, 1), KeyType.SET, "before", null),
                element(new Dot(A, NOW + 1), KeyType.SET, "after", null));
        Sibling expiry = new Sibling(
                new Dot(B, 1), 1, new OperationId(6, 6), null, new Expiry(NOW, 10, StoredObject.ABSENT.context()));
        StoredObject both = merge.merge(object, put(StoredObject.ABSENT, expiry));
        assertEquals(List.of("after=null"), shown(both, KeyType.SET));
    }

    @Test
    void refusesInvalidElementFlags() {
        StoredObject object = put(StoredObject.ABSENT, element(new Dot(A, 1), KeyType.HASH, "f", "v"));
        assertEquals(object, DataTypes.readObject(object.encoded()));
        int flagsAt = object.encoded().length - 4 - 2 - 2 - 1;
        for (int flags : new int[] {0, 2, 5, 18, 22, 32, 255}) {
            byte[] bytes = object.encoded().clone();
            assertEquals(6, bytes[flagsAt], "where the flags are");
            bytes[flagsAt] = (byte) flags;
            assertThrows(MalformedBytes.class, () -> DataTypes.readObject(bytes), "flags " + flags);
        }
    }
}
