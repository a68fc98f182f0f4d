package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.Attempt;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes a change of elements on the replica that creates its events. [ElementChange] describes the rules.
record CollectionStep(ElementRule change, StoredObject current, Terms terms) {

    StoredObject applyTo(NewEvents events) {
        Set<Value> names = namesOf(change);
        Predicate<Sibling> replaced =
                sibling -> sibling.isDelete() || (nameIn(names, change.type(), sibling) != null && replaces(sibling));
        Predicate<Sibling> superseded = replaced.or(endedLifetimes(names)).or(endsWithKey(replaced));
        NewEvents adjusted = events.laterThan(
                        current, sibling -> sibling.isValue() && !isElementOf(change.type(), sibling))
                .notBefore(terms.wallMillis());
        return Addition.apply(current, superseded, change.createSiblings(current, adjusted, terms), terms);
    }

    /// Returns whether the change supersedes this value of one of its elements.
    private boolean replaces(Sibling value) {
        if (change instanceof AddFractionToElement fraction && fraction.endsCountsIn(current, terms.wallMillis())) {
            return value.elementTotal() != null && isAlive(value);
        } else if (change instanceof AddToElement || change instanceof AddFractionToElement) {
            return value.isWrittenBy(terms.self())
                    && value.elementTotal() != null
                    && value.elementTotal()
                            .equals(ElementSum.continuedTotalOf(
                                    current, Objects.requireNonNull(value.element()), terms));
        }
        // An expired value goes too, or a concurrent renewal would bring it back.
        return isInPast(value)
                && change.replaces(value, terms)
                && (isAlive(value) || terms.isEnabled(Safeguard.REPLACE_EXPIRED_ELEMENT));
    }

    /// If the change came with a causal history, the general route spares the events beyond it.
    private boolean isInPast(Sibling sibling) {
        return terms.attempt() != Attempt.GENERAL || terms.past().context().covers(sibling.dot());
    }

    private boolean isAlive(Sibling sibling) {
        return sibling.isValue() && current.expiryTimeOf(sibling) > terms.wallMillis();
    }

    /// Selects the further siblings that a removal must supersede. These are the pending deadlines if it removes
    /// the last element, and the hidden values of other types if they would become visible. A change of field
    /// lifetimes also supersedes those hidden values, because no write happens when a field expires.
    private Predicate<Sibling> endsWithKey(Predicate<Sibling> replaced) {
        if (!(change instanceof RemoveElements || change instanceof ExpireFields)
                || !terms.isEnabled(Safeguard.END_KEY_WITH_LAST_ELEMENT)) {
            return _ -> false;
        }
        Sibling newest = null;
        boolean endsKey = !terms.isEnabled(Safeguard.IDLE_REMOVAL_KEEPS_DEADLINE);
        for (Sibling sibling : current.siblings()) {
            boolean isShown = isElementOf(change.type(), sibling) && isAlive(sibling);
            if (isShown && replaced.test(sibling)) {
                endsKey = true;
            } else if (isShown) {
                newest = newest == null ? sibling : Sibling.lastWriter(newest, sibling);
            }
        }
        Sibling left = change instanceof RemoveElements ? newest : null;
        List<Sibling> pending = endsKey && newest == null ? current.deadlines().pending(terms.wallMillis()) : List.of();
        Predicate<Sibling> isHidden = sibling -> !isElementOf(change.type(), sibling) && isAlive(sibling);
        boolean uncovers = left == null
                || current.siblings().stream()
                        .anyMatch(isHidden.and(hidden -> Sibling.compareByWriteOrder(hidden, left) > 0));
        return sibling -> isInPast(sibling) && (pending.contains(sibling) || (uncovers && isHidden.test(sibling)));
    }

    /// Selects the lifetimes that the change replaces, and those whose field has no value any more. It also selects
    /// the expired values of the fields whose lifetimes are replaced, because they would otherwise become visible
    /// again.
    private Predicate<Sibling> endedLifetimes(Set<Value> names) {
        if (!current.hasFieldLifetimes()) {
            return _ -> false;
        }
        Set<Value> remainingFields = new TreeSet<>();
        Set<Value> replacedFields = new TreeSet<>();
        for (Sibling sibling : current.siblings()) {
            Element element = sibling.element();
            Value name = element == null || element.type() != KeyType.HASH ? null : element.name();
            if (name != null) {
                remainingFields.add(name);
            } else if (sibling.part() instanceof FieldLifetime lifetime
                    && change.type() == KeyType.HASH
                    && names.contains(lifetime.field())
                    && isInPast(sibling)
                    && (change.replaces(sibling, terms) || outlastsField(lifetime))) {
                replacedFields.add(lifetime.field());
            }
        }
        return sibling -> sibling.part() instanceof FieldLifetime lifetime
                ? replacedFields.contains(lifetime.field()) || !remainingFields.contains(lifetime.field())
                : nameIn(replacedFields, KeyType.HASH, sibling) != null && !isAlive(sibling);
    }

    /// A pending lifetime must not reach the new count of a field that has expired with its key.
    private boolean outlastsField(FieldLifetime lifetime) {
        return (change instanceof AddToElement || change instanceof AddFractionToElement)
                && lifetime.atMillis() > terms.wallMillis()
                && terms.isEnabled(Safeguard.NEW_KEY_DROPS_DEADLINE)
                && CollectionView.find(current, new Element(KeyType.HASH, lifetime.field()), terms.wallMillis())
                        == null;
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

    static boolean isElementOf(KeyType type, Sibling sibling) {
        Element element = sibling.element();
        return element != null && element.type() == type;
    }

    /// Returns the sibling with a writer's new running total of an element. It inherits the expiry time of the field.
    static Sibling newCount(Element element, Amount total, StoredObject current, NewEvents events, Terms terms) {
        boolean inherits = current.hasFieldLifetimes() && terms.isEnabled(Safeguard.COUNT_INHERITS_FIELD_EXPIRY);
        Sibling visible = inherits ? CollectionView.find(current, element, terms.wallMillis()) : null;
        return new Sibling(
                events.first(),
                events.hybridTime(),
                terms.operation(),
                null,
                null,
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
