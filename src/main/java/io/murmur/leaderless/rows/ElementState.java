package io.murmur.leaderless.rows;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The events of one element of a large collection. An element that was written before the collection became large
/// is in the head, unless a [HeadConversion] has moved it. It can be in both places after concurrent writes, and during
/// a conversion.
///
/// @param inHead the head, reduced to this element and the expiry events
/// @param row the element's row, after the [RowFilter]
record ElementState(Element element, StoredObject inHead, StoredObject row, StoredObject head) {

    /// Returns the states of some elements, in the order of `names`.
    static List<ElementState> of(
            KeyType type, Collection<Value> names, StoredObject head, Function<Value, StoredObject> rows) {
        Map<Value, List<Sibling>> inHead = LinkedHashMap.newLinkedHashMap(names.size());
        names.forEach(name -> inHead.put(name, new ArrayList<>(0)));
        // Most commands name one element, and comparing a name is cheaper than hashing it.
        Value only = names.size() == 1 ? names.iterator().next() : null;
        for (Sibling sibling : head.siblings()) {
            Value name = sibling.elementName();
            List<Sibling> events = name == null || (only != null && !only.equals(name)) ? null : inHead.get(name);
            if (events != null) {
                events.add(sibling);
            }
        }
        List<ElementState> states = new ArrayList<>(names.size());
        inHead.forEach((name, events) ->
                states.add(new ElementState(new Element(type, name), reduce(head, events), rows.apply(name), head)));
        return states;
    }

    private static StoredObject reduce(StoredObject head, List<Sibling> events) {
        if (events.isEmpty()) {
            return StoredObject.ABSENT;
        }
        events.addAll(head.expiries());
        events.sort(Comparator.comparing(Sibling::dot));
        return head.withSiblings(events);
    }

    Value name() {
        return Objects.requireNonNull(element.name());
    }

    /// Returns the element as readers see it, or null if it does not exist.
    @Nullable
    Sibling visible(long wallMillis) {
        return CollectionView.find(forReaders(), element, wallMillis);
    }

    /// Returns `inHead` and `row` in the form that readers need. The sums that a delete has left in the row become
    /// superseded totals of the element. A count that lacks its deleted sum reads as 0, because any part of it may
    /// be deleted.
    List<StoredObject> forReaders() {
        Totals totals = row.superseded();
        List<Sibling> events = new ArrayList<>(row.siblings());
        events.replaceAll(event -> ElementRows.lacksDeletedSum(head, row, event) ? withoutAmount(event) : event);
        if (totals.entries().isEmpty() && events.equals(row.siblings())) {
            return List.of(inHead, row);
        }
        List<ElementTotals.Entry> deleted = totals.entries().stream()
                .map(sum -> new ElementTotals.Entry(element, sum.dot(), sum.total(), sum.dot(), sum.fraction()))
                .toList();
        return List.of(
                inHead,
                StoredObject.of(
                        row.context(),
                        events,
                        new Totals(List.of(), totals.ofElements().withLiveIncrements(deleted))));
    }

    private static Sibling withoutAmount(Sibling count) {
        return withSum(count, new Totals.Entry(count.dot(), 0));
    }

    /// Returns a count with another sum, for readers.
    static Sibling withSum(Sibling event, Totals.Entry sum) {
        var count = (CountedElement) Objects.requireNonNull(event.part());
        var amount = new Amount(sum.total(), count.since(), count.sinceMillis(), sum.fraction());
        return event.with(
                null, event.expiry(), new CountedElement(count.element(), amount, count.inheritedFieldExpiry()));
    }

    boolean isInHead(long wallMillis) {
        return CollectionView.find(inHead, element, wallMillis) != null;
    }

    /// Returns whether the element has a value that another operation has written.
    boolean existsBeside(OperationId operation, long wallMillis) {
        return liveValues(wallMillis).stream()
                .anyMatch(value -> !value.operation().equals(operation));
    }

    long fieldExpiryTimeOf(Sibling value) {
        return (row.holds(value.dot()) ? row : inHead).fieldExpiryTimeOf(value);
    }

    /// Returns the time at which some values of the field expire while others stay, or [Expiry#NEVER].
    long changesAt(long wallMillis) {
        long earliest = Expiry.NEVER;
        long latest = Long.MIN_VALUE;
        for (Sibling value : liveValues(wallMillis)) {
            earliest = Math.min(earliest, fieldExpiryTimeOf(value));
            latest = Math.max(latest, fieldExpiryTimeOf(value));
        }
        return earliest < latest ? earliest : Expiry.NEVER;
    }

    /// Returns the time at which the last value of the field expires, or 0 if it has none.
    long endsAt(long wallMillis) {
        return liveValues(wallMillis).stream()
                .mapToLong(this::fieldExpiryTimeOf)
                .max()
                .orElse(0);
    }

    private List<Sibling> liveValues(long wallMillis) {
        List<Sibling> values = new ArrayList<>(1);
        for (StoredObject object : List.of(inHead, row)) {
            for (Sibling sibling : object.siblings()) {
                if (element.equals(sibling.element()) && object.expiryTimeOf(sibling) > wallMillis) {
                    values.add(sibling);
                }
            }
        }
        return values;
    }
}
