package io.murmur.leaderless.value.type.counter;

import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds a fraction to the number in a key (`INCRBYFLOAT`). The increment is the difference between the command's result
/// and the number that it has read. So a single client sees the digits that Redis computes, and concurrent increments
/// add up.
///
/// @param result the number that the command has computed
public record CounterAddFraction(BigDecimal result) implements Mutation.Recorded {

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return numberIn(current, terms) == null ? Refusal.NOT_A_NUMBER : null;
    }

    private static @Nullable BigDecimal numberIn(StoredObject current, Terms terms) {
        List<Sibling> visible = current.visible(terms.conflict(), terms.wallMillis());
        return visible.isEmpty()
                ? BigDecimal.ZERO
                : Decimals.parse(visible.getFirst().value());
    }

    /// Whole increments are hidden while the plain value is not an integer, and would show beside a fractional one. So
    /// this change supersedes them. If it subtracted them instead, two concurrent changes would do that twice.
    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        long wallMillis = terms.wallMillis();
        BigDecimal amount = result.subtract(Objects.requireNonNull(numberIn(current, terms)));
        List<Sibling> visible = current.visible(terms.conflict(), wallMillis);
        boolean areHidden = !visible.isEmpty()
                && CounterView.incrementsOf(current, wallMillis)
                        .areHiddenBy(visible.getFirst().value());
        return CounterAdd.add(
                current,
                sum -> areHidden && sum.keyTotal() != null && current.expiryTimeOf(sum) > wallMillis,
                events,
                terms,
                total -> total.plusFraction(amount));
    }
}
