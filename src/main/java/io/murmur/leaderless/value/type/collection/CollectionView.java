package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes the elements of a collection as readers see them.
public final class CollectionView {

    private CollectionView() {}

    /// Returns the elements by name, in byte order. If an element was written concurrently, the result has the last
    /// writer's version, with all increments applied ([ElementSum]).
    ///
    /// @param wallMillis the time that decides whether an element has expired
    public static SortedMap<Value, Sibling> of(StoredObject object, KeyType type, long wallMillis) {
        TreeMap<Value, Sibling> elements = new TreeMap<>();
        TreeMap<Value, ElementSum> sums = new TreeMap<>();
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            Value name = element == null ? null : element.name();
            if (element == null || name == null || !element.isIn(type) || object.expiryTimeOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.elementTotal() == null) {
                elements.merge(name, sibling, Sibling::lastWriter);
            } else {
                sums.computeIfAbsent(name, _ -> new ElementSum(element)).add(object, sibling);
            }
        }
        // Add each sum to the element's value. `base` is null if the element has only increments.
        sums.forEach((name, increments) -> elements.compute(name, (_, base) -> increments.applyTo(base)));
        return elements;
    }

    /// Returns one element, or null if it is not in the collection.
    ///
    /// @param wallMillis the time that decides whether an element has expired
    public static @Nullable Sibling find(StoredObject object, Element target, long wallMillis) {
        Sibling found = null;
        ElementSum sums = new ElementSum(target);
        for (Sibling sibling : object.siblings()) {
            if (!target.equals(sibling.element()) || object.expiryTimeOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.elementTotal() == null) {
                found = found == null ? sibling : Sibling.lastWriter(found, sibling);
            } else {
                sums.add(object, sibling);
            }
        }
        return sums.isEmpty() ? found : sums.applyTo(found);
    }
}
