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

    /// Returns the number from which the increment is computed. Integer increments are hidden while the plain value
    /// is not an integer. The result includes them, because they become visible with the first fractional
    /// increment.
    private static BigDecimal sumIn(StoredObject current, Terms terms) {
        BigDecimal visible = Objects.requireNonNull(numberIn(current, terms));
        Increments increments = CounterView.incrementsOf(current, terms.wallMillis());
        boolean areHidden = !increments.hasFraction()
                && CounterView.visibleNumber(current, terms.conflict(), terms.wallMillis()) == null;
        return areHidden ? increments.addedTo(visible) : visible;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        return CounterAdd.add(
                current, events, terms, total -> total.plusFraction(result.subtract(sumIn(current, terms))));
    }
}
