package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.value.type.counter.Increments;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Computes the number that readers see in an incremented element. It adds the increments to the element's value, and
/// subtracts the part of them that has been superseded (`src/docs/internals/types.md`, "Counters in fields and
/// scores").
///
/// The result is a 64-bit integer in a hash, and a score in a sorted set. The whole sum is added to a score at once,
/// so the order of the increments does not affect rounding.
///
/// This class is mutable. Use a new instance for each read.
public final class ElementSum {

    private final Element element;
    private final Increments increments = new Increments();
    private @Nullable Sibling last;

    /// Creates a sum without increments.
    ElementSum(Element element) {
        this.element = element;
    }

    boolean isEmpty() {
        return last == null;
    }

    /// Adds the running total of one writer.
    void add(StoredObject object, Sibling sibling) {
        RunningTotal count = sibling.elementTotal();
        if (count != null) {
            increments.add(count);
            ElementTotals.Entry superseded = object.superseded()
                    .ofElements()
                    .supersededPart(element, sibling.dot().actor(), count.since());
            if (superseded != null) {
                increments.subtract(superseded.total(), superseded.fraction());
            }
            last = last == null ? sibling : Sibling.lastWriter(last, sibling);
        }
    }

    /// Returns the element as readers see it. A value that is not a number stays as it is.
    ///
    /// @param base the element's value without increments, or null if there is none
    @Nullable
    Sibling applyTo(@Nullable Sibling base) {
        Sibling visible = base == null ? last : base;
        if (visible == null) {
            return null;
        }
        Value sum = valueWith(base, 0);
        return sum == null ? visible : visible.withVisibleValue(sum);
    }

    /// Returns the element's value after a further increment, or null if it is not a number.
    @Nullable
    Value valueWith(@Nullable Sibling base, long amount) {
        increments.add(amount);
        Value baseValue = base == null ? null : base.value();
        return element.type() == KeyType.SORTED_SET
                ? scoreOf(addedToScore(scoreOf(baseValue)))
                : increments.addedTo(baseValue);
    }

    private double addedToScore(double base) {
        return increments.hasFraction() && Double.isFinite(base)
                ? increments.addedTo(BigDecimal.valueOf(base)).doubleValue()
                : base + increments.whole();
    }

    /// Returns the element's number before it is rounded, or null if it is not a finite number.
    ///
    /// @param base the element's value without increments, or null if there is none
    @Nullable
    BigDecimal exactNumber(@Nullable Sibling base) {
        Value value = base == null ? null : base.value();
        if (element.type() == KeyType.SORTED_SET) {
            return Double.isFinite(scoreOf(value)) ? increments.addedTo(BigDecimal.valueOf(scoreOf(value))) : null;
        }
        BigDecimal number = value == null ? BigDecimal.ZERO : Decimals.parse(value);
        return number == null ? null : increments.addedTo(number);
    }

    /// Returns whether readers leave out the increments of a field, see [Increments#areHiddenBy].
    boolean isHiddenBy(@Nullable Sibling base) {
        return element.type() == KeyType.HASH && !isEmpty() && base != null && increments.areHiddenBy(base.value());
    }

    /// Encodes a score as a big-endian IEEE 754 double.
    public static Value scoreOf(double score) {
        // Adding 0.0 turns -0.0 into 0.0.
        return Value.ofOwned(new BytesWriter(Double.BYTES)
                .i64(Double.doubleToLongBits(score + 0.0))
                .toByteArray());
    }

    static double scoreOf(@Nullable Value value) {
        return value == null ? 0 : Double.longBitsToDouble(new BytesReader(value.bytes()).i64());
    }

    /// Returns the visible number of an element as a long. For a hash, this is the integer, or 0 if the value is not
    /// a number. For a sorted set, it is the bit pattern of the score.
    public static long encodedNumber(KeyType type, @Nullable Value value) {
        if (type == KeyType.SORTED_SET) {
            return Double.doubleToLongBits(scoreOf(value));
        }
        Long number = CounterView.parseNumber(value);
        return number == null ? 0 : number;
    }

    /// Returns the writer's latest count that has not expired, or null if there is none.
    public static @Nullable RunningTotal currentTotalOf(
            StoredObject object, Element element, ActorId self, long wallMillis) {
        Sibling count = currentCountOf(object, element, self, wallMillis);
        return count == null ? null : count.elementTotal();
    }

    private static @Nullable Sibling currentCountOf(
            StoredObject object, Element element, ActorId self, long wallMillis) {
        Sibling last = null;
        for (Sibling sibling : object.siblings()) {
            RunningTotal amount = sibling.elementTotal();
            boolean isSameWriter = amount != null && sibling.isWrittenBy(self) && element.equals(sibling.element());
            last = isSameWriter && object.expiryTimeOf(sibling) > wallMillis ? sibling : last;
        }
        return last;
    }

    /// Like [#currentTotalOf], but returns null if the next increment must not continue that count.
    static @Nullable RunningTotal continuedTotalOf(StoredObject object, Element element, Terms terms) {
        Sibling count = currentCountOf(object, element, terms.self(), terms.wallMillis());
        return count != null && terms.mayContinue(count, object) ? count.elementTotal() : null;
    }
}
