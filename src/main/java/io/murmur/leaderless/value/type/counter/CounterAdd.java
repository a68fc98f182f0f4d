package io.murmur.leaderless.value.type.counter;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Changed;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Increments the number in a key (`INCR`, `DECRBY` and similar commands). A missing key counts as 0
/// (`src/docs/internals/types.md`, "Counters").
///
/// @param amount the number to add, which may be negative
/// @param before the event with which the first round added the amount, or null in the first round. The second round
///     adds the amount again only if that event is not counted any more
public record CounterAdd(long amount, @Nullable Dot before) implements TypeChange {

    public CounterAdd(long amount) {
        this(amount, null);
    }

    @Override
    public CounterAdd forSecondRound(Dot event) {
        return new CounterAdd(amount, event);
    }

    @Override
    public boolean isIncrement() {
        return true;
    }

    @Override
    public int events(Attempt attempt) {
        return 1;
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        KeyType type = current.typeAt(terms.conflict(), terms.wallMillis());
        if (type != null && type != KeyType.STRING) {
            return Refusal.WRONG_TYPE;
        }
        Long visibleNumber = CounterView.visibleNumber(current, terms.conflict(), terms.wallMillis());
        return refusalOf(visibleNumber, isAlreadyCounted(current, terms) ? 0 : amount);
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
    public Changed applyTo(StoredObject current, NewEvents events, Terms terms) {
        Sibling currentCount = currentCountOf(current, terms);
        boolean isAlreadyCounted = isAlreadyCounted(current, terms);
        Amount newTotal = Amount.afterIncrement(
                currentCount == null ? null : currentCount.keyTotal(),
                isAlreadyCounted ? 0 : amount,
                events.first(),
                terms.wallMillis());
        Sibling newSibling = new Sibling(
                events.first(), events.hybridTime(), terms.operation(), null, terms.expiryOf(current), newTotal);
        StoredObject base = isAlreadyCounted ? current : withoutCountOf(before, current);
        return new Changed(current, terms.merge().applyIncrement(base, newSibling, terms.wallMillis()));
    }

    /// Returns whether the first round has added the amount, and that increment is still counted.
    private boolean isAlreadyCounted(StoredObject current, Terms terms) {
        if (before == null || !terms.isEnabled(Safeguard.ADD_ONCE)) {
            return false;
        }
        Totals.Entry superseded = current.superseded().entryOf(before.actor());
        return terms.isInLiveCount(before, current, count -> count.keyTotal() != null)
                && (superseded == null || superseded.dot().counter() < before.counter());
    }

    /// Returns this writer's latest count. Returns null if there is none or it may have expired, so that the next
    /// increment starts a new count.
    static @Nullable Sibling currentCountOf(StoredObject current, Terms terms) {
        Sibling last = null;
        for (Sibling sibling : current.siblings()) {
            last = sibling.keyTotal() != null && sibling.isWrittenBy(terms.self()) ? sibling : last;
        }
        return last == null || !terms.mayContinue(last, current) ? null : last;
    }

    /// Removes the expired count that includes the increment of the first round. Otherwise the increment would count
    /// twice if the expiry of that count were extended later.
    private static StoredObject withoutCountOf(@Nullable Dot event, StoredObject current) {
        if (event == null) {
            return current;
        }
        List<Sibling> remaining = new ArrayList<>(current.siblings());
        remaining.removeIf(sibling -> sibling.includes(event));
        return current.withSiblings(remaining);
    }

    @Override
    public boolean isContainedIn(Sibling sibling, Effect effect) {
        return effect.isCountedIn(sibling);
    }

    /// Returns the number that readers see, or 0 if the value is not a number.
    @Override
    public long replyNumber(Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        Long visibleNumber = CounterView.visibleNumber(effect.withoutLaterIncrements(), rule, effect.wallMillis());
        return visibleNumber == null ? 0 : visibleNumber;
    }

    /// Writes the change without a kind, because messages mark increments with separate flags.
    @Override
    public void writeTo(BytesWriter out) {
        out.i64(amount);
        if (before != null) {
            before.writeTo(out);
        }
    }
}
