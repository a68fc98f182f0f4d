package io.murmur.leaderless.value.change;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Value;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Computes the state that a replica returns with its acknowledgement (`ReplicaReply.Stored`): the part of the key's
/// state that the sender of the object has not seen.
public final class UnseenBySender {

    private UnseenBySender() {}

    /// Returns the part of the replica's state that the sender needs, or an empty object if the sender's context
    /// covers all siblings.
    ///
    /// Normally the sender needs only the causal history, which it may have to supersede. There are four
    /// exceptions:
    ///
    /// - After an increment of the key or an addition to a HyperLogLog, the sender needs the whole object. The
    ///   change may have expired with the rest of the key, and its reply depends on the earlier contents.
    /// - After a delete, the sender needs the whole object to count the deleted values.
    /// - After an expiry time, the sender needs the whole object if it has missed one, which may have passed.
    /// - After a change of elements, the sender needs the whole object if the replica has unseen events of the same
    ///   elements, an expiry of the whole key, or a value of another type. Otherwise the sender needs nothing.
    ///
    /// @param merged the object that the replica holds after the merge
    /// @param applied the new events of `sent`, and the events that they superseded
    public static StoredObject of(StoredObject merged, StoredObject sent, Collection<Dot> applied) {
        for (Sibling sibling : merged.siblings()) {
            if (!sent.context().covers(sibling.dot())) {
                return selectUnseenState(merged, sent, applied);
            }
        }
        return StoredObject.ABSENT;
    }

    private static StoredObject selectUnseenState(StoredObject merged, StoredObject sent, Collection<Dot> applied) {
        // The object has an increment of the key or an addition to a HyperLogLog.
        if (sent.siblings().stream().anyMatch(sibling -> sibling.part() != null && sibling.element() == null)) {
            return merged;
        }
        if (applied.stream().map(sent::find).anyMatch(sibling -> sibling != null && sibling.isDelete())) {
            return merged;
        }
        if (sent.expiries().stream().anyMatch(event -> applied.contains(event.dot()))
                && merged.expiries().stream().anyMatch(event -> !sent.context().covers(event.dot()))) {
            return merged;
        }
        List<Element> changedElements = elementsChangedBy(sent, applied);
        if (!changedElements.isEmpty()) {
            return hasUnseenEventsFor(changedElements, merged, sent)
                            || hasUnseenSupersedingEvent(changedElements, merged, sent, applied)
                    ? merged
                    : StoredObject.ABSENT;
        }
        // The normal case: only the causal history, without any siblings.
        CausalPast past = merged.past();
        return StoredObject.of(past.context(), List.of(), past.totals());
    }

    /// Returns the elements that the message changes. The list is empty for a repair, and for a change of anything
    /// but elements.
    private static List<Element> elementsChangedBy(StoredObject sent, Collection<Dot> applied) {
        Set<Dot> events = new TreeSet<>(applied);
        return sent.siblings().stream()
                .filter(sibling -> sibling.element() != null && events.contains(sibling.dot()))
                .map(Sibling::element)
                .toList();
    }

    /// Returns whether the change is an increment of an element, and the replica knows of a removal or overwrite that
    /// the sender has not seen. The sender then needs the whole object. Its reply must not include increments whose
    /// removal or overwrite was acknowledged earlier.
    private static boolean hasUnseenSupersedingEvent(
            List<Element> changedElements, StoredObject merged, StoredObject sent, Collection<Dot> applied) {
        boolean isIncrement =
                applied.stream().map(sent::find).anyMatch(sibling -> sibling != null && sibling.elementTotal() != null);
        return isIncrement
                && (merged.siblings().stream()
                                .anyMatch(sibling ->
                                        !sibling.isValue() && !sent.context().covers(sibling.dot()))
                        || merged.superseded().ofElements().entries().stream()
                                .anyMatch(entry -> changedElements.contains(entry.element())
                                        && !sent.context().covers(entry.by())));
    }

    /// Returns whether the replica has unseen events that affect the changed elements. A removal does not name its
    /// elements, so any element counts as changed by it.
    private static boolean hasUnseenEventsFor(List<Element> changedElements, StoredObject merged, StoredObject sent) {
        boolean isRemoval = changedElements.stream().anyMatch(Element::isRemoval);
        Set<Value> names = new TreeSet<>();
        for (Element element : changedElements) {
            if (element.name() != null) {
                names.add(element.name());
            }
        }
        return merged.siblings().stream()
                .filter(sibling -> !sent.context().covers(sibling.dot()))
                .anyMatch(sibling -> sibling.isExpiry()
                        || sibling.part() instanceof FieldLifetime
                        || sibling.part() instanceof RowSpan
                        || isOneOf(names, isRemoval, sibling.element())
                        || hasOtherType(changedElements.getFirst().type(), sibling));
    }

    private static boolean hasOtherType(KeyType type, Sibling sibling) {
        Element element = sibling.element();
        return sibling.isValue() && (element == null || element.type() != type);
    }

    private static boolean isOneOf(Set<Value> names, boolean matchesAnyName, @Nullable Element element) {
        Value name = element == null ? null : element.name();
        return name != null && (matchesAnyName || names.contains(name));
    }
}
