package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Changed;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.machine.Value;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Changes some elements of a collection and leaves the others as they are (`src/docs/design-types.md`, "Hashes, sets
/// and sorted sets").
///
/// The change supersedes what this replica holds of the same elements. It also supersedes deletes and removals, which
/// no longer hide anything here.
///
/// Expired elements stay in the first round, because other replicas may know of an extended expiry. The second round
/// knows the combined state of several replicas and removes them. If the key turns out to be of another type, the
/// second round reverts the change instead.
public sealed interface ElementChange extends TypeChange permits PutElements, AddToElement, RemoveElements {

    /// The type that the key must have if it exists.
    KeyType type();

    /// The names of the changed elements, without duplicates.
    List<Value> names();

    /// Why the change must be refused on a collection of the right type; null if it may be carried out.
    @Nullable
    Refusal refusalOfElements(StoredObject current, Terms terms);

    /// Whether the change supersedes `sibling`, an event of one of its elements.
    default boolean replaces(Sibling sibling, Terms terms) {
        return true;
    }

    /// The siblings that the change adds.
    List<Sibling> written(StoredObject current, NewEvents events, Terms terms);

    @Override
    default int events(Attempt attempt) {
        return 1;
    }

    @Override
    default @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        if (!terms.attempt().isFirst()) {
            return null;
        }
        KeyType found = current.typeAt(terms.conflict(), terms.wallMillis());
        return found == null || found == type() ? refusalOfElements(current, terms) : Refusal.WRONG_TYPE;
    }

    @Override
    default Changed applyTo(StoredObject current, NewEvents events, Terms terms) {
        return new CollectionStep(this, current, terms).applyTo(events);
    }

    /// The causal history without totals. The totals of all elements would be as large as the key, and clients do not
    /// send back the history that they receive for a change of elements.
    @Override
    default CausalPast told(StoredObject object) {
        return CausalPast.of(object.context());
    }

    /// Reads the change that follows `kind`, which also holds the type of the collection.
    static ElementChange read(int kind, BytesReader in) {
        if ((kind & AddToElement.ADDED) != 0) {
            return AddToElement.read(kind, in);
        }
        ElementChange change = (kind & RemoveElements.REMOVED) != 0
                ? RemoveElements.read(Element.typeOf(kind & ~RemoveElements.REMOVED), in)
                : PutElements.read(kind, in);
        if (change.names().isEmpty()
                || new TreeSet<>(change.names()).size() < change.names().size()) {
            throw new MalformedBytes("a change names no element, or one of them twice");
        }
        return change;
    }
}
