package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Identifies the element of a collection that an event changes.
///
/// The event supersedes only those events of the same element that its writer had seen. So if an addition and a
/// removal are concurrent, the element stays in the collection. This is an observed-remove set without tombstones
/// (Bieniusa et al., INRIA RR-8083), which uses the causal context of the object.
///
/// @param type the type of the collection, never [KeyType#STRING]
/// @param name the member, the field, one of the [ListNames], or null for a removal. A removal does not name the
///     removed elements. Its event must stay in the object, because replicas that lack it would not ask for it
public record Element(KeyType type, @Nullable Value name) implements Part {

    /// The code of this kind of part in the encoded object.
    public static final int KIND = 6;

    /// The approximate size of an encoded element without its name and value.
    public static final long OVERHEAD_BYTES = 50;

    private static final int TYPE_MASK = 3;
    private static final int FLAG_HAS_VALUE = 4;
    private static final int FLAG_EXPIRES = 8;
    private static final int FLAG_REMOVED = 16;

    /// Returns the code of a collection type in the encoded object, from 0 to 3.
    public static int codeOf(KeyType type) {
        return switch (type) {
            case STRING -> throw new InvariantViolation("a string has no elements");
            case LIST -> 0;
            case SET -> 1;
            case HASH -> 2;
            case SORTED_SET -> 3;
        };
    }

    /// Returns the set, hash or sorted set type with this code. A list has no increments and no plain changes.
    ///
    /// @throws MalformedBytes when this version does not know the code
    public static KeyType typeOf(int code) {
        return switch (code) {
            case 1 -> KeyType.SET;
            case 2 -> KeyType.HASH;
            case 3 -> KeyType.SORTED_SET;
            default -> throw new MalformedBytes("elements of type " + code + " are not known to this version");
        };
    }

    /// The part of an event that only removes siblings, for example to take a write back.
    public static final Element REVERTED = new Element(KeyType.SET, null);

    @Override
    public boolean isRemoval() {
        return name == null;
    }

    /// Returns whether this is an element of a collection of the given type. A removal is not an element.
    public boolean isIn(KeyType collection) {
        return name != null && type == collection;
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public Element element() {
        return this;
    }

    @Override
    public int length() {
        return name == null ? 0 : name.length();
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        writeContent(sibling, out.u8(KIND));
    }

    /// Writes the content of a sibling that holds this element. A member of a set has no value. A removal has neither
    /// a name nor a value.
    public BytesWriter writeContent(Sibling sibling, BytesWriter out) {
        Value value = sibling.value();
        Expiry expiry = sibling.expiry();
        out.u8(codeOf(type)
                | (value == null ? 0 : FLAG_HAS_VALUE)
                | (expiry == null ? 0 : FLAG_EXPIRES)
                | (name == null ? FLAG_REMOVED : 0));
        if (expiry != null) {
            out.i64(expiry.atMillis());
        }
        if (name != null) {
            out.bytes(name.bytes());
        }
        return value == null ? out : out.shared(value.bytes());
    }

    /// Reads the bytes that [#writeContent] has written, and returns `event` with that content.
    ///
    /// @throws MalformedBytes when the bytes are not an element
    public static Sibling readContent(Sibling event, BytesReader in) {
        int flags = in.u8();
        KeyType type = (flags & TYPE_MASK) == codeOf(KeyType.LIST) ? KeyType.LIST : typeOf(flags & TYPE_MASK);
        boolean hasValue = (flags & FLAG_HAS_VALUE) != 0;
        boolean isRemoval = (flags & FLAG_REMOVED) != 0;
        // A removal has no other flags. An element has a value unless it is a member of a set.
        boolean isValid = isRemoval ? (flags & ~TYPE_MASK) == FLAG_REMOVED : hasValue == (type != KeyType.SET);
        // `REMOVED` is the highest flag, so any greater bit is unknown.
        if (!isValid || flags >= 2 * FLAG_REMOVED) {
            throw new MalformedBytes("an element has flags " + flags + " that are not known to this version");
        }
        Expiry expiry = (flags & FLAG_EXPIRES) == 0 ? null : Expiry.at(in.i64());
        Value name = isRemoval ? null : Value.ofOwned(in.bytes());
        if (type == KeyType.LIST && name != null) {
            ListNames.validate(name);
        }
        Value value = hasValue ? Value.ofOwned(in.bytes()) : null;
        return event.with(value, expiry, new Element(type, name));
    }
}
