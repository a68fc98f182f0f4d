package io.murmur.leaderless.value.type.counter;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.PartWords;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The sum of one writer's increments of a key in its current *count*, which is an unbroken series of increments.
///
/// @param total the sum of the increments since the count began
/// @param since the event counter of the first increment of the count
/// @param sinceMillis the wall-clock time in milliseconds at which the count began
/// @param fraction see [RunningTotal#fraction]
public record Amount(
        long total, long since, long sinceMillis, @Nullable BigDecimal fraction) implements RunningTotal {

    public static final int KIND = 4;
    public static final int KIND_WITH_EXPIRY = 5;
    public static final int KIND_WITH_FRACTION = 9;

    /// Creates a sum of whole increments.
    public Amount(long total, long since, long sinceMillis) {
        this(total, since, sinceMillis, null);
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public PartWords descriptions() {
        return new PartWords(
                "added in all",
                "writer",
                "the sum of the increments of %s",
                "the increments of %s",
                "is counted",
                "hidden: the value is no number");
    }

    @Override
    public int length() {
        return 0;
    }

    /// Returns false. A key normally has one running total per writer, just as it has one value per concurrent
    /// writer.
    @Override
    public boolean isOneOfMany() {
        return false;
    }

    @Override
    public @Nullable Value combineWith(@Nullable Value plainValue, StoredObject object, long wallMillis) {
        return CounterView.incrementsOf(object, wallMillis).addedTo(plainValue);
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        Expiry expiry = sibling.expiry();
        if (fraction != null) {
            out.u8(KIND_WITH_FRACTION).i64(expiry == null ? Expiry.NEVER : expiry.atMillis());
        } else if (expiry == null) {
            out.u8(KIND);
        } else {
            out.u8(KIND_WITH_EXPIRY).i64(expiry.atMillis());
        }
        writeTo(out);
    }

    /// Writes the numbers without the kind, which must say whether there is a fraction.
    public void writeTo(BytesWriter out) {
        out.i64(total).varint(since).i64(sinceMillis);
        if (fraction != null) {
            Decimals.write(fraction, out);
        }
    }

    /// Reads the numbers of the increment `event`.
    ///
    /// @throws MalformedBytes when the count would have begun after the event
    public static Amount readFrom(Dot event, boolean hasFraction, BytesReader in) {
        Amount amount = new Amount(in.i64(), in.varint(), in.i64(), hasFraction ? Decimals.read(in) : null);
        if (amount.since == 0 || amount.since > event.counter()) {
            throw new MalformedBytes(
                    "increment " + event + " belongs to a count with the invalid start " + amount.since);
        } else if (hasFraction && amount.fraction == null) {
            throw new MalformedBytes("increment " + event + " announces a fraction, but has none");
        }
        return amount;
    }

    /// Reads an encoded increment, and returns `event` with that content.
    public static Sibling read(int kind, Sibling event, BytesReader in) {
        long expiresAt = kind == KIND ? Expiry.NEVER : in.i64();
        Expiry expiry = kind != KIND_WITH_EXPIRY && expiresAt == Expiry.NEVER ? null : Expiry.at(expiresAt);
        return event.with(null, expiry, readFrom(event.dot(), kind == KIND_WITH_FRACTION, in));
    }

    /// Returns the running total after `event` has added `increment`.
    ///
    /// @param previous the count to continue, or null to start a new count
    public static Amount afterIncrement(@Nullable RunningTotal previous, long increment, Dot event, long wallMillis) {
        if (previous == null) {
            return new Amount(increment, event.counter(), wallMillis);
        }
        return new Amount(previous.total(), previous.since(), previous.sinceMillis(), previous.fraction())
                .plus(increment);
    }

    /// Returns this running total after a whole increment.
    public Amount plus(long amount) {
        // `total` may wrap around, which is harmless only in a sum of 64-bit integers. So once the count has a
        // fraction, whole amounts are added to the fraction too.
        return fraction == null
                ? new Amount(total + amount, since, sinceMillis)
                : plusFraction(BigDecimal.valueOf(amount));
    }

    /// Returns this running total after a fractional increment.
    public Amount plusFraction(BigDecimal increment) {
        return new Amount(total, since, sinceMillis, Decimals.add(fraction, increment));
    }
}
