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
        TreeMap<Value, ElementSum> added = new TreeMap<>();
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            Value name = element == null ? null : element.name();
            if (element == null || name == null || !element.isIn(type) || object.expiryTimeOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.amountInElement() == null) {
                elements.merge(name, sibling, Sibling::later);
            } else {
                added.computeIfAbsent(name, _ -> new ElementSum(element)).add(object, sibling);
            }
        }
        // Add each sum to the element's value. `base` is null if the element has only increments.
        added.forEach((name, increments) -> elements.compute(name, (_, put) -> increments.addedTo(put)));
        return elements;
    }

    /// Returns one element, or null if it is not in the collection.
    ///
    /// @param wallMillis the time that decides whether an element has expired
    public static @Nullable Sibling find(StoredObject object, Element wanted, long wallMillis) {
        Sibling found = null;
        ElementSum added = new ElementSum(wanted);
        for (Sibling sibling : object.siblings()) {
            if (!wanted.equals(sibling.element()) || object.expiryTimeOf(sibling) <= wallMillis) {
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
