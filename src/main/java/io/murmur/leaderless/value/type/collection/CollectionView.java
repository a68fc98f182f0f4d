package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The elements of a collection as readers see them.
public final class CollectionView {

    private CollectionView() {}

    /// The elements by name, in byte order. If an element was written concurrently, the last writer's version is
    /// shown, with all increments applied ([ElementSum]).
    ///
    /// @param wallMillis the time at which expiry is judged
    public static SortedMap<Value, Sibling> of(StoredObject object, KeyType type, long wallMillis) {
        TreeMap<Value, Sibling> elements = new TreeMap<>();
        TreeMap<Value, ElementSum> added = new TreeMap<>();
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            Value name = element == null ? null : element.name();
            if (element == null || name == null || !element.isIn(type) || object.endOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.amountInElement() == null) {
                elements.merge(name, sibling, Sibling::later);
            } else {
                added.computeIfAbsent(name, _ -> new ElementSum(element)).add(object, sibling);
            }
        }
        added.forEach((name, increments) -> elements.compute(name, (_, put) -> increments.addedTo(put)));
        return elements;
    }

    /// One element; null if it is not in the collection.
    ///
    /// @param wallMillis the time at which expiry is judged
    public static @Nullable Sibling find(StoredObject object, Element wanted, long wallMillis) {
        Sibling found = null;
        ElementSum added = new ElementSum(wanted);
        for (Sibling sibling : object.siblings()) {
            if (!wanted.equals(sibling.element()) || object.endOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.amountInElement() == null) {
                found = found == null ? sibling : Sibling.later(found, sibling);
            } else {
                added.add(object, sibling);
            }
        }
        return added.isEmpty() ? found : added.addedTo(found);
    }
}
