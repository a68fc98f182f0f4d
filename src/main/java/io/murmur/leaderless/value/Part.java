package io.murmur.leaderless.value;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// The content of an event that is added to a key beside other events instead of replacing them. Each data type
/// defines its own parts (`leaderless.value.type`). Immutable.
public interface Part {

    /// The code of this kind in the encoded object, unique among all data types. If a key holds parts of several
    /// kinds, readers see the greatest kind first.
    int kind();

    /// Writes the kind, then the rest of the sibling's content.
    void writeTo(Sibling sibling, BytesWriter out);

    /// The size in bytes, without the value of the sibling.
    int length();

    /// The phrases with which `murmur explain` describes this part.
    default PartWords words() {
        return PartWords.PLAIN;
    }

    /// The element of a collection that this part is or adds to; null if it belongs to the whole key.
    default @Nullable Element element() {
        return null;
    }

    /// Whether this part records a removal of elements.
    default boolean isRemoval() {
        return false;
    }

    /// Whether a key may hold many parts of this kind. If so, they do not count as conflicting siblings.
    default boolean isOneOfMany() {
        return true;
    }

    /// Combines the parts of this kind with a plain value, for readers.
    ///
    /// @param plain the value to combine with; null if there is none
    /// @param wallMillis the time at which expiry is judged
    /// @return null if `plain` is of another type and stays as it is
    default @Nullable Value addedTo(@Nullable Value plain, StoredObject object, long wallMillis) {
        return plain;
    }
}
