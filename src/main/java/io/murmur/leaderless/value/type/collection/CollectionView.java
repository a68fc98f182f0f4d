package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Computes the elements of a collection as readers see them.
public final class CollectionView {

    private CollectionView() {}

    /// Returns the elements by name, in byte order. If an element was written concurrently, the result has the
    /// [winning][ConditionalScore#winnerOf] version, with all increments applied ([ElementSum]).
    ///
    /// @param wallMillis the time that decides whether an element has expired
    public static SortedMap<Value, Sibling> of(StoredObject object, KeyType type, long wallMillis) {
        return of(object, type, wallMillis, _ -> true);
    }

    /// Like [#of(StoredObject, KeyType, long)], but returns only the elements with the selected names.
    public static SortedMap<Value, Sibling> of(
            StoredObject object, KeyType type, long wallMillis, Predicate<Value> isSelected) {
        TreeMap<Value, Sibling> elements = new TreeMap<>();
        TreeMap<Value, List<Sibling>> concurrent = new TreeMap<>();
        TreeMap<Value, ElementSum> sums = new TreeMap<>();
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            Value name = element == null ? null : element.name();
            if (element == null
                    || name == null
                    || !element.isIn(type)
                    || !isSelected.test(name)
                    || object.expiryTimeOf(sibling) <= wallMillis) {
                continue;
            }
            if (sibling.elementTotal() == null) {
                Sibling first = elements.putIfAbsent(name, sibling);
                if (first != null) {
                    concurrent
                            .computeIfAbsent(name, _ -> new ArrayList<>(List.of(first)))
                            .add(sibling);
                }
            } else {
                sums.computeIfAbsent(name, _ -> new ElementSum(element)).add(object, sibling);
            }
        }
        concurrent.forEach((name, values) -> elements.put(name, ConditionalScore.winnerOf(values)));
        // Add each sum to the element's value. `base` is null if the element has only increments.
        sums.forEach((name, increments) -> elements.compute(name, (_, base) -> increments.applyTo(base)));
        return elements;
    }

    /// Returns one element, or null if it is not in the collection.
    ///
    /// @param wallMillis the time that decides whether an element has expired
    public static @Nullable Sibling find(StoredObject object, Element target, long wallMillis) {
        return find(List.of(object), target, wallMillis);
    }

    /// Returns an element whose events are spread over a head and a row. They count as concurrent.
    public static @Nullable Sibling find(List<StoredObject> objects, Element target, long wallMillis) {
        ElementSum sums = new ElementSum(target);
        Sibling base = collect(objects, target, wallMillis, sums);
        return sums.isEmpty() ? base : sums.applyTo(base);
    }

    /// Returns the value that an element has after an increment, or null if it is not a number.
    static @Nullable Value valueAfter(StoredObject object, Element target, long amount, long wallMillis) {
        ElementSum sums = new ElementSum(target);
        return sums.valueWith(collect(List.of(object), target, wallMillis, sums), amount);
    }

    /// Returns the number in an element before it is rounded. It is 0 if the element does not exist, and null if it is
    /// not a finite number.
    public static @Nullable BigDecimal exactNumberOf(List<StoredObject> objects, Element target, long wallMillis) {
        ElementSum sums = new ElementSum(target);
        return sums.exactNumber(collect(objects, target, wallMillis, sums));
    }

    /// Returns the value of a field if it hides whole increments, and otherwise null.
    static @Nullable Sibling valueHidingCounts(List<StoredObject> objects, Element target, long wallMillis) {
        ElementSum sums = new ElementSum(target);
        Sibling base = collect(objects, target, wallMillis, sums);
        return sums.isHiddenBy(base) ? base : null;
    }

    /// Adds the increments of an element to `sums`, and returns its winning value.
    private static @Nullable Sibling collect(
            List<StoredObject> objects, Element target, long wallMillis, ElementSum sums) {
        List<Sibling> values = new ArrayList<>(1);
        for (StoredObject object : objects) {
            for (Sibling sibling : object.siblings()) {
                if (!target.equals(sibling.element()) || object.expiryTimeOf(sibling) <= wallMillis) {
                    continue;
                }
                if (sibling.elementTotal() == null) {
                    values.add(sibling);
                } else {
                    sums.add(object, sibling);
                }
            }
        }
        return values.isEmpty() ? null : ConditionalScore.winnerOf(values);
    }

    /// Returns a new, mutable set with the names of all elements that have not expired.
    public static Set<Value> namesOf(StoredObject object, long wallMillis) {
        Set<Value> names = LinkedHashSet.newLinkedHashSet(object.siblings().size());
        for (Sibling sibling : object.siblings()) {
            Element element = sibling.element();
            Value name = element == null ? null : element.name();
            if (name != null && object.expiryTimeOf(sibling) > wallMillis) {
                names.add(name);
            }
        }
        return names;
    }
}
