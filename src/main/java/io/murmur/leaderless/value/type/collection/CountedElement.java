package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The sum of one writer's increments of a hash field or a score. It exists beside the element's value, or without a
/// value (`src/docs/internals/types.md`, "Counters in fields and scores").
///
/// @param amount the sum, and the event and time at which the writer began to count
/// @param inheritedFieldExpiry the expiry time that the field had at the last increment. With it, the count still ends
///     after another replica has dropped the expired field together with its lifetime
public record CountedElement(Element element, Amount amount, long inheritedFieldExpiry) implements RunningTotal {

    public static final int KIND = 8;

    private static final int TYPE_MASK = 3;
    private static final int FLAG_EXPIRES = 8;

    /// The kind of a count with a fraction or an inherited expiry time of its field.
    public static final int KIND_EXTENDED = 11;

    /// Creates the count of an element that has no expiry time of its own.
    public CountedElement(Element element, Amount amount) {
        this(element, amount, Expiry.NEVER);
    }

    @Override
    public @Nullable BigDecimal fraction() {
        return amount.fraction();
    }

    @Override
    public long total() {
        return amount.total();
    }

    @Override
    public long since() {
        return amount.since();
    }

    @Override
    public long sinceMillis() {
        return amount.sinceMillis();
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public int length() {
        return element.length();
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        boolean isExtended = amount.fraction() != null || inheritedFieldExpiry != Expiry.NEVER;
        element.writeContent(sibling, out.u8(isExtended ? KIND_EXTENDED : KIND));
        if (isExtended) {
            out.i64(inheritedFieldExpiry).u8(amount.fraction() == null ? 0 : 1);
        }
        amount.writeTo(out);
    }

    /// Reads an encoded increment, and returns `event` with that content.
    public static Sibling read(int kind, Sibling event, BytesReader in) {
        int flags = in.u8();
        KeyType type = Element.typeOf(flags & TYPE_MASK);
        if ((flags & ~(TYPE_MASK | FLAG_EXPIRES)) != 0 || type == KeyType.SET) {
            throw new MalformedBytes("an increment of an element has flags " + flags + ", not known to this version");
        }
        Expiry expiry = (flags & FLAG_EXPIRES) == 0 ? null : Expiry.at(in.i64());
        Element element = new Element(type, Value.ofOwned(in.bytes()));
        long fieldExpiry = kind == KIND ? Expiry.NEVER : in.i64();
        Amount amount = Amount.readFrom(event.dot(), kind != KIND && in.count(1) == 1, in);
        if (kind != KIND && amount.fraction() == null && fieldExpiry == Expiry.NEVER) {
            throw new MalformedBytes("increment " + event.dot() + " is not in its shortest form");
        }
        return event.with(null, expiry, new CountedElement(element, amount, fieldExpiry));
    }
}
