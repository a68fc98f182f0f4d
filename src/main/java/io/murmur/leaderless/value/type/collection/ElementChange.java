package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.machine.Value;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A change of some elements of a collection, which leaves the other elements as they are
/// (`src/docs/internals/types.md`, "Hashes, sets and sorted sets").
///
/// The change supersedes the events of the same elements that this replica holds. It also supersedes the events of
/// earlier deletes and removals, which hide nothing on this replica any more.

public sealed interface ElementChange extends TypeChange, ElementRule
        permits PutElements, AddToElement, RemoveElements {

    /// Returns why the change must be refused although the key has the right type, or null if it may be executed.
    @Nullable
    Refusal refusalOfElements(StoredObject current, Terms terms);

    @Override
    default @Nullable Refusal refusalOf(StoredObject current, Terms terms) {

        KeyType actualType = current.typeAt(terms.conflict(), terms.wallMillis());
        return actualType == null || actualType == type() ? refusalOfElements(current, terms) : Refusal.WRONG_TYPE;
    }

    @Override
    default StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        return new CollectionStep(this, current, terms).applyTo(events);
    }

    /// Returns the changed elements that exist in `object`.
    default SortedSet<Value> existingIn(StoredObject object, long wallMillis) {
        SortedSet<Value> names = new TreeSet<>(names());
        SortedSet<Value> existing = new TreeSet<>();
        for (Sibling sibling : object.siblings()) {
            Value name = CollectionStep.nameIn(names, type(), sibling);
            if (name != null && object.expiryTimeOf(sibling) > wallMillis) {
                existing.add(name);
            }
        }
        return existing;
    }

    /// Reads the change that follows the byte `kind`. That byte also encodes the type of the collection.
    static ElementChange read(int kind, BytesReader in) {
        if ((kind & AddToElement.FLAG_INCREMENT) != 0) {
            return AddToElement.read(kind, in);
        }
        ElementChange change = (kind & RemoveElements.FLAG_REMOVAL) != 0
                ? RemoveElements.read(Element.typeOf(kind & ~RemoveElements.FLAG_REMOVAL), in)
                : PutElements.read(kind, in);
        if (change.names().isEmpty()
                || new TreeSet<>(change.names()).size() < change.names().size()) {
            throw new MalformedBytes("a change of elements names no element, or names an element twice");
        }
        return change;
    }
}
