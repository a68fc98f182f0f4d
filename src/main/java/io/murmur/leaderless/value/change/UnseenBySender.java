package io.murmur.leaderless.value.change;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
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
    /// Normally the sender needs only the causal history, which it may have to supersede. There are three
    /// exceptions:
    ///
    /// - After an increment of the key or an addition to a HyperLogLog, the sender needs the whole object. The
    ///   change may have expired with the rest of the key, and its reply depends on the earlier contents.
    /// - After a delete, the sender needs the whole object to count the deleted values.
    /// - After a change of elements, the sender needs the whole object if the replica has unseen events of the same
    ///   elements, an expiry of the whole key, or a value of another type. Otherwise the sender needs nothing.
    ///
    /// @param after the object that the replica holds after the merge
    /// @param applied the new events of `sent`, and the events that they superseded
    public static StoredObject of(StoredObject after, StoredObject sent, Collection<Dot> applied) {
        for (Sibling sibling : after.siblings()) {
            if (!sent.context().covers(sibling.dot())) {
                return unseen(after, sent, applied);
            }
        }
        return StoredObject.ABSENT;
    }

    private static StoredObject unseen(StoredObject after, StoredObject sent, Collection<Dot> applied) {
        // The object has an increment of the key or an addition to a HyperLogLog.
        if (sent.siblings().stream().anyMatch(sibling -> sibling.part() != null && sibling.element() == null)) {
            return after;
        }
        if (applied.stream().map(sent::find).anyMatch(sibling -> sibling != null && sibling.isDelete())) {
            return after;
        }
        List<Element> changed = changedBy(sent, applied);
        if (!changed.isEmpty()) {
            return knowsMoreOf(changed, after, sent) || hasSuperseded(changed, after, sent, applied)
                    ? after
                    : StoredObject.ABSENT;
        }
        // The normal case: only the causal history, without any siblings.
        CausalPast past = after.past();
        return StoredObject.of(past.context(), List.of(), past.totals());
    }

    /// Returns the elements that the message changes. The list is empty for a repair, and for a change of anything
    /// but elements.
    private static List<Element> changedBy(StoredObject sent, Collection<Dot> applied) {
        Set<Dot> events = new TreeSet<>(applied);
        return sent.siblings().stream()
                .filter(sibling -> sibling.element() != null && events.contains(sibling.dot()))
                .map(Sibling::element)
                .toList();
    }

    /// Returns whether the change is an increment of an element, and the replica knows of a removal or overwrite that
    /// the sender has not seen. The sender then needs the whole object. Its reply must not include increments whose
    /// removal or overwrite was acknowledged earlier.
    private static boolean hasSuperseded(
            List<Element> changed, StoredObject after, StoredObject sent, Collection<Dot> applied) {
        boolean isIncrement = applied.stream()
                .map(sent::find)
                .anyMatch(sibling -> sibling != null && sibling.amountInElement() != null);
        return isIncrement
                && (after.siblings().stream()
                                .anyMatch(sibling ->
                                        !sibling.isValue() && !sent.context().covers(sibling.dot()))
                        || after.superseded().ofElements().entries().stream()
                                .anyMatch(entry -> changed.contains(entry.element())
                                        && !sent.context().covers(entry.by())));
    }

    /// Returns whether the replica has unseen events that affect the changed elements. A removal does not name its
    /// elements, so any element counts as changed by it.
    private static boolean knowsMoreOf(List<Element> changed, StoredObject after, StoredObject sent) {
        boolean isRemoval = changed.stream().anyMatch(Element::isRemoval);
        Set<Value> names = new TreeSet<>();
        for (Element element : changed) {
            if (element.name() != null) {
                names.add(element.name());
            }
        }
        return after.siblings().stream()
                .filter(sibling -> !sent.context().covers(sibling.dot()))
                .anyMatch(sibling -> sibling.isExpiry()
                        || isOneOf(names, isRemoval, sibling.element())
                        || hasOtherType(changed.getFirst().type(), sibling));
    }

    private static boolean hasOtherType(KeyType type, Sibling sibling) {
        Element element = sibling.element();
        return sibling.isValue() && (element == null || element.type() != type);
    }

    private static boolean isOneOf(Set<Value> names, boolean isAny, @Nullable Element element) {
        Value name = element == null ? null : element.name();
        return name != null && (isAny || names.contains(name));
    }
}
