package io.murmur.leaderless.value.type.counter;

import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Adds up the running totals of the writers of one number. Mutable, so use a new instance for each read.
public final class Increments {

    private long whole;

    /// Null while no count has had a fractional increment.
    private @Nullable BigDecimal fraction;

    /// Adds the count of one writer.
    public void add(RunningTotal count) {
        whole += count.total();
        BigDecimal added = count.fraction();
        fraction = added == null ? fraction : Decimals.add(fraction, added);
    }

    public void add(long amount) {
        whole += amount;
    }

    /// Subtracts the superseded part of a count.
    public void subtract(long total, @Nullable BigDecimal supersededFraction) {
        whole -= total;
        fraction = supersededFraction == null ? fraction : Decimals.add(fraction, supersededFraction.negate());
    }

    /// Returns the sum of the whole increments.
    public long whole() {
        return whole;
    }

    public boolean hasFraction() {
        return fraction != null;
    }

    /// Returns whether readers leave out these increments, because all are whole and `base` is not an integer.
    public boolean areHiddenBy(@Nullable Value base) {
        return fraction == null && base != null && CounterView.parseNumber(base) == null;
    }

    /// Returns the exact sum of `base` and all increments.
    public BigDecimal addedTo(BigDecimal base) {
        return Decimals.add(fraction, base.add(BigDecimal.valueOf(whole)));
    }

    /// Returns the text of the sum of `base` and all increments, or null if they cannot be added to it. Whole
    /// increments alone are added only to an integer.
    ///
    /// @param base the plain value, or null if there is none
    public @Nullable Value addedTo(@Nullable Value base) {
        if (fraction == null) {
            Long number = base == null ? Long.valueOf(0) : CounterView.parseNumber(base);
            return number == null ? null : Value.of(Long.toString(number + whole));
        }
        BigDecimal number = base == null ? BigDecimal.ZERO : Decimals.parse(base);
        return number == null ? null : Decimals.format(addedTo(number));
    }
}
