package io.murmur.leaderless.value.type.collection;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Changed;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes a change of elements on the replica that creates its events. [ElementChange] describes the rules.
record CollectionStep(ElementRule change, StoredObject current, Terms terms) {

    Changed applyTo(NewEvents events) {
        Set<Value> names = namesOf(change);
        boolean isRevert = terms.attempt() == Attempt.REVERT;
        boolean removesExpired = !terms.attempt().isFirst() || !terms.isEnabled(Safeguard.REDO_STALE_ELEMENT_CHANGE);
        ElementRule effectiveChange = isRevert ? new RemoveElements(change.type(), change.names()) : change;
        // A revert supersedes the elements that the first round wrote. Any other change supersedes deletes, the
        // events of the same elements and, in the second round, expired values.
        Predicate<Sibling> superseded = isRevert
                ? sibling -> sibling.element() != null && sibling.operation().equals(terms.operation())
                : sibling -> sibling.isDelete()
                        || (hasExpired(sibling)
                                ? removesExpired
                                : nameIn(names, change.type(), sibling) != null
                                        && change.replaces(sibling, terms)
                                        && !isOtherCount(sibling));
        Predicate<Sibling> isHiddenByLastWriter = lostToLastWriter();
        Predicate<Sibling> endsWithLifetime =
                isRevert || !current.hasFieldLifetimes() ? _ -> false : endedLifetimes(names, removesExpired);
        boolean endsExpiry = removesLastElement(superseded);
        List<Sibling> outdated = expiriesOfEarlierLife();
        StoredObject inherited = outdated.isEmpty()
                ? current
                : current.withSiblings(current.siblings().stream()
                        .filter(sibling -> !outdated.contains(sibling))
                        .toList());
        NewEvents adjustedEvents =
                events.laterThan(current, sibling -> sibling.isValue() && !isElementOf(change.type(), sibling));
        StoredObject after = terms.merge()
                .applyElementChange(
                        current,
                        sibling -> sibling.isRemoval()
                                || superseded.test(sibling)
                                || isHiddenByLastWriter.test(sibling)
                                || endsWithLifetime.test(sibling)
                                || outdated.contains(sibling)
                                || (endsExpiry && isPendingExpiry(sibling)),
                        effectiveChange.createSiblings(inherited, adjustedEvents, terms));
        return new Changed(current, after, List.copyOf(existingElements(names)));
    }

    /// Returns whether the change is an increment that does not continue this count, which must therefore stay.
    private boolean isOtherCount(Sibling count) {
        return (change instanceof AddToElement || change instanceof AddFractionToElement)
                && !Objects.equals(
                        count.elementTotal(),
                        ElementSum.continuedTotalOf(current, Objects.requireNonNull(count.element()), terms));
    }

    /// Returns whether the key ends with this change. Only a second round knows the elements of other replicas.
    private boolean removesLastElement(Predicate<Sibling> superseded) {
        return change instanceof RemoveElements
                && terms.attempt() == Attempt.SUPERSEDE
                && terms.isEnabled(Safeguard.END_EXPIRY_WITH_LAST_ELEMENT)
                && current.siblings().stream()
                        .noneMatch(sibling -> sibling.isValue()
                                && change.replaces(sibling, terms)
                                && !superseded.test(sibling)
                                && current.expiryTimeOf(sibling) > terms.wallMillis());
    }

    /// Returns the expiry events of a hash that ended when its last field expired, if the first round of this change
    /// has created the hash again. That round then found no expiry time to inherit.
    private List<Sibling> expiriesOfEarlierLife() {
        if (terms.attempt() != Attempt.SUPERSEDE
                || !current.hasPendingExpiry(terms.wallMillis())
                || current.siblings().stream().noneMatch(this::hasExpired)
                || !terms.isEnabled(Safeguard.END_EXPIRY_WITH_LAST_ELEMENT)) {
            return List.of();
        }
        List<Sibling> alive = current.siblings().stream()
                .filter(sibling -> sibling.isValue() && !hasExpired(sibling))
                .toList();
        boolean isNew = !alive.isEmpty()
                && alive.stream()
                        .allMatch(value -> value.operation().equals(terms.operation()) && value.expiry() == null);
        return current.siblings().stream()
                .filter(event -> isNew
                        && event.isExpiry()
                        && !Objects.requireNonNull(event.expiry()).hasPassed(terms.wallMillis()))
                .filter(event -> alive.stream().noneMatch(value -> event.expiryCovers(value.dot())))
                .toList();
    }

    /// An expiry that has passed must stay, because it may hide values that other replicas hold.
    private boolean isPendingExpiry(Sibling sibling) {
        Expiry expiry = sibling.isExpiry() ? sibling.expiry() : null;
        return expiry != null && !expiry.hasPassed(terms.wallMillis()) && change.replaces(sibling, terms);
    }

    /// Selects the lifetimes that the change replaces, and those whose field has no value any more. It also selects the
    /// expired values of those fields, which would come back without their lifetime.
    private Predicate<Sibling> endedLifetimes(Set<Value> names, boolean removesExpired) {
        Set<Value> remainingFields = new TreeSet<>();
        Set<Value> replacedFields = new TreeSet<>();
        for (Sibling sibling : current.siblings()) {
            Element element = sibling.element();
            Value name = element == null || element.type() != KeyType.HASH ? null : element.name();
            if (name != null && !(removesExpired && hasExpired(sibling))) {
                remainingFields.add(name);
            } else if (sibling.part() instanceof FieldLifetime lifetime
                    && change.type() == KeyType.HASH
                    && names.contains(lifetime.field())
                    && change.replaces(sibling, terms)) {
                replacedFields.add(lifetime.field());
            }
        }
        return sibling -> sibling.part() instanceof FieldLifetime lifetime
                ? replacedFields.contains(lifetime.field()) || !remainingFields.contains(lifetime.field())
                : nameIn(replacedFields, KeyType.HASH, sibling) != null && hasExpired(sibling);
    }

    private SortedSet<Value> existingElements(Set<Value> names) {
        SortedSet<Value> existingElements = new TreeSet<>();
        for (Sibling sibling : current.siblings()) {
            Value name = nameIn(names, change.type(), sibling);
            boolean isSpared = change instanceof RemoveElements && !change.replaces(sibling, terms);
            if (name != null && !isSpared && current.expiryTimeOf(sibling) > terms.wallMillis()) {
                existingElements.add(name);
            }
        }
        return existingElements;
    }

    /// Returns the names of a change as a set, in which every element of the collection is looked up.
    static Set<Value> namesOf(ElementRule change) {
        List<Value> names = change.names();
        return names.size() == 1 ? Collections.singleton(names.getFirst()) : new TreeSet<>(names);
    }

    /// Returns the name of the sibling's element if it is one of `names`, and otherwise null.
    static @Nullable Value nameIn(Set<Value> names, KeyType type, Sibling sibling) {
        Element element = sibling.element();
        Value name = element == null || element.type() != type ? null : element.name();
        return name != null && names.contains(name) ? name : null;
    }

    /// Returns whether a sibling has expired and may be removed. Increments of the whole key are kept, because their
    /// writer may not know of the removal and would continue the count.
    private boolean hasExpired(Sibling sibling) {
        return sibling.isValue()
                && sibling.keyTotal() == null
                && !(sibling.part() instanceof RowSpan)
                && current.expiryTimeOf(sibling) <= terms.wallMillis();
    }

    /// Selects the plain values and deletes that are hidden under last-writer-wins. Every write removes them, because
    /// they would become visible again if the last writer's event were removed later.
    private Predicate<Sibling> lostToLastWriter() {
        if (terms.conflict() != ConflictRule.LAST_WRITER) {
            return _ -> false;
        }
        Sibling lastWriter = current.siblings().stream()
                .filter(CollectionStep::isPlain)
                .max(Sibling::compareByWriteOrder)
                .orElse(null);
        return lastWriter == null
                ? _ -> false
                : sibling -> isPlain(sibling) && !sibling.dot().equals(lastWriter.dot());
    }

    private static boolean isPlain(Sibling sibling) {
        return sibling.part() == null && !sibling.isExpiry();
    }

    static boolean isElementOf(KeyType type, Sibling sibling) {
        Element element = sibling.element();
        return element != null && element.type() == type;
    }

    /// Returns the expiry that a new element inherits from the existing elements, or null if they do not expire. All
    /// elements share one expiry, which is independent of any value of another type. An expiry event applies to the
    /// whole key.
    static @Nullable Expiry expiryOfElements(KeyType type, StoredObject current, Terms terms) {
        return terms.expiryOf(current, sibling -> isElementOf(type, sibling));
    }

    /// Returns the sibling with a writer's new running total of an element. It inherits the element's expiry times.
    static Sibling newCount(Element element, Amount total, StoredObject current, NewEvents events, Terms terms) {
        boolean inherits = current.hasFieldLifetimes() && terms.isEnabled(Safeguard.COUNT_INHERITS_FIELD_EXPIRY);
        Sibling visible = inherits ? CollectionView.find(current, element, terms.wallMillis()) : null;
        return new Sibling(
                events.first(),
                events.hybridTime(),
                terms.operation(),
                null,
                expiryOfElements(element.type(), current, terms),
                new CountedElement(
                        element, total, visible == null ? Expiry.NEVER : current.fieldExpiryTimeOf(visible)));
    }

    /// Returns a refusal if adding these elements would exceed the size limit of the collection, and otherwise null.
    /// It counts distinct names, because concurrent writes and increments can give one element several events.
    static @Nullable Refusal refusalIfFull(Collection<Value> names, StoredObject current, Terms terms) {
        int elementsMax = terms.rules().elementsMax();
        // The number of siblings is an upper bound for the number of elements, so counting is unnecessary.
        if (current.siblings().size() + names.size() <= elementsMax) {
            return null;
        }
        Set<Value> liveNames = CollectionView.namesOf(current, terms.wallMillis());
        int previousSize = liveNames.size();
        liveNames.addAll(names);
        // A change that adds no new name is allowed even if the collection already exceeds the limit.
        return liveNames.size() == previousSize || liveNames.size() <= elementsMax ? null : Refusal.TOO_MANY_ELEMENTS;
    }
}
