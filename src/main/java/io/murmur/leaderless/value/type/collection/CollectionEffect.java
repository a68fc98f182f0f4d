package io.murmur.leaderless.value.type.collection;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.machine.Value;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The effect of a change of elements, judged by what the replicas that store it know.
record CollectionEffect(ElementChange change, Effect effect) {

    /// Whether other events of the changed elements remain beside the new ones.
    boolean isLeftOver() {
        return !heldElsewhere(_ -> true).isEmpty()
                || !heldBefore(effect.object(), _ -> true).isEmpty();
    }

    boolean hasExpired() {
        return effect.hasExpired(sibling -> sibling.isValue() && sibling.amount() == null);
    }

    /// The changed elements that existed before.
    ///
    /// @param found those that the coordinator's replica held
    /// @param counts which events precede the change, among those that the coordinator's replica had not received
    Set<Value> before(Collection<Value> found, Predicate<Sibling> counts) {
        Set<Value> before = heldElsewhere(counts);
        before.addAll(found);
        // An element that had expired at the coordinator's replica may have had its expiry extended at another one.
        before.addAll(heldBefore(effect.known(), element -> effect.known().endOf(element) > effect.wallMillis()));
        return before;
    }

    /// The changed elements in `from` whose events the coordinator's replica knew. For that replica they had expired.
    private Set<Value> heldBefore(StoredObject from, Predicate<Sibling> counts) {
        return held(
                from,
                sibling -> effect.object().holds(sibling.dot()) && !effect.isOfThis(sibling) && counts.test(sibling));
    }

    /// The changed elements that exist at other replicas through events that the coordinator's replica had not
    /// received.
    private Set<Value> heldElsewhere(Predicate<Sibling> counts) {
        return held(
                effect.beyond(),
                sibling -> !effect.object().context().covers(sibling.dot())
                        && !effect.isLater(sibling)
                        && counts.test(sibling));
    }

    private Set<Value> held(StoredObject from, Predicate<Sibling> counts) {
        Set<Value> held = new TreeSet<>();
        if (from.isKnown()) {
            Set<Value> names = new TreeSet<>(change.names());
            for (Sibling sibling : from.siblings()) {
                Value name = CollectionStep.nameIn(names, change.type(), sibling);
                if (name != null && counts.test(sibling)) {
                    held.add(name);
                }
            }
        }
        return held;
    }

    static boolean isOtherThan(KeyType type, StoredObject others, ConflictRule rule, long wallMillis) {
        KeyType found = others.typeAt(rule, wallMillis);
        return found != null && found != type;
    }
}
