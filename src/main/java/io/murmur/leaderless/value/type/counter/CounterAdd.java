package io.murmur.leaderless.value.type.counter;

import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Increments the number in a key (`INCR`, `DECRBY` and similar commands). A missing key counts as 0
/// (`src/docs/internals/types.md`, "Counters").
///
/// @param amount the number to add, which may be negative
public record CounterAdd(long amount) implements TypeChange {

    @Override
    public boolean isIncrement() {
        return true;
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        KeyType type = current.typeAt(terms.conflict(), terms.wallMillis());
        if (type != null && type != KeyType.STRING) {
            return Refusal.WRONG_TYPE;
        }
        return refusalOf(CounterView.visibleNumber(current, terms.conflict(), terms.wallMillis()), amount);
    }

    /// Returns why `amount` must not be added to `number`, or null if it may be added.
    ///
    /// @param number the visible number, or null if the value is not a number
    public static @Nullable Refusal refusalOf(@Nullable Long number, long amount) {
        if (number == null) {
            return Refusal.NOT_A_NUMBER;
        }
        long sum = number + amount;
        // The addition has overflowed if the sign of the sum differs from the signs of both operands.
        boolean overflows = ((number ^ sum) & (amount ^ sum)) < 0;
        return overflows ? Refusal.OUT_OF_RANGE : null;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        return add(current, _ -> false, events, terms, total -> total.plus(amount));
    }

    /// Replaces the writer's latest sum with one that includes the increment. Begins a new sum if the writer has
    /// none, or if its latest sum may have expired.
    ///
    /// @param ended selects the sums that the increment supersedes instead of continuing them
    static StoredObject add(
            StoredObject current,
            Predicate<Sibling> ended,
            NewEvents events,
            Terms terms,
            UnaryOperator<Amount> increment) {
        Sibling last = null;
        for (Sibling sibling : current.siblings()) {
            last = sibling.keyTotal() != null && sibling.isWrittenBy(terms.self()) ? sibling : last;
        }
        Dot continued = last != null && !ended.test(last) && terms.mayContinue(last, current) ? last.dot() : null;
        Amount total = Amount.afterIncrement(
                last == null || continued == null ? null : last.keyTotal(), 0, events.first(), terms.wallMillis());
        var written =
                new Sibling(events.first(), events.hybridTime(), terms.operation(), null, null, increment.apply(total));
        return Addition.apply(current, ended.or(sibling -> sibling.dot().equals(continued)), List.of(written), terms);
    }

    /// Returns the number that readers see after the increment.
    @Override
    public long replyNumber(StoredObject before, Terms terms) {
        Long number = CounterView.visibleNumber(before, terms.conflict(), terms.wallMillis());
        return number == null ? 0 : number + amount;
    }

    /// Writes the change without a kind, because messages mark increments with separate flags.
    @Override
    public void writeTo(BytesWriter out) {
        out.i64(amount);
    }
}
