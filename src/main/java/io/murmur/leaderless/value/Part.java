package io.murmur.leaderless.value;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// The content of an event that is added to a key beside its other events, instead of replacing them. Examples are an
/// increment of a counter and a member of a set. Each data type defines its own kinds of parts
/// (`leaderless.value.type`). Implementations are immutable.
public interface Part {

    /// Returns the code of this kind of part in the encoded object. The code is unique among all data types. If a key
    /// holds parts of several kinds, the kind with the greatest code is applied first for readers.
    int kind();

    /// Writes the kind, then the rest of the sibling's content.
    void writeTo(Sibling sibling, BytesWriter out);

    /// Returns the size of this part in bytes, without the value of its sibling.
    int length();

    /// Returns the phrases with which `murmur explain` describes this part.
    default PartWords descriptions() {
        return PartWords.DEFAULT;
    }

    /// Returns the element of a collection that this part sets or increments, or null if the part belongs to the
    /// whole key.
    default @Nullable Element element() {
        return null;
    }

    /// Returns whether this part records a removal of elements.
    default boolean isRemoval() {
        return false;
    }

    /// Returns whether this part makes its key exist.
    default boolean isValue() {
        return !isRemoval();
    }

    /// Returns the expiry time that a hash field had when this part was added to it, or [Expiry#NEVER].
    default long inheritedFieldExpiry() {
        return Expiry.NEVER;
    }

    /// Returns whether a key normally holds many parts of this kind. Such parts do not count as conflicting siblings.
    default boolean isOneOfMany() {
        return true;
    }

    /// Returns the value that readers see when all parts of this kind in `object` are combined with a plain value.
    ///
    /// @param plainValue the value to combine the parts with, or null if there is none
    /// @param wallMillis the time that decides whether a part has expired
    /// @return null if `plainValue` is of another type, and so stays as it is
    default @Nullable Value combineWith(@Nullable Value plainValue, StoredObject object, long wallMillis) {
        return plainValue;
    }
}
