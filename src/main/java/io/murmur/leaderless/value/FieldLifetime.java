package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;

/// An event that sets the expiry time of one hash field, as `HEXPIRE` does. It leaves the field's value in place, so
/// it neither undoes a concurrent `HDEL` nor competes with a concurrent `HSET`. [FieldLifetimes] has the rules for
/// readers.
///
/// @param atMillis the time from which readers do not see the field, or [Expiry#NEVER] after `HPERSIST`
/// @param issuedMillis the time at which the event was issued. In an unbroken series, it is the time of the first one
/// @param appliesTo the causal context of the event's writer
public record FieldLifetime(Value field, long atMillis, long issuedMillis, VersionVector appliesTo) implements Part {

    /// The code of this kind of part in the encoded object.
    public static final int KIND = 10;

    private static final Element NO_FIELD = new Element(KeyType.HASH, null);

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public boolean isValue() {
        return false;
    }

    /// Returns an element without a name, like a removal, because this event neither sets nor increments its field.
    @Override
    public Element element() {
        return NO_FIELD;
    }

    @Override
    public int length() {
        return field.length();
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        appliesTo.writeTo(out.u8(KIND).bytes(field.bytes()).i64(atMillis).i64(issuedMillis));
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        return event.with(
                null,
                null,
                new FieldLifetime(Value.ofOwned(in.bytes()), in.i64(), in.i64(), VersionVector.readFrom(in)));
    }
}
