package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Decimals;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Adds a fraction to a hash field or a score (`HINCRBYFLOAT`, `ZINCRBY`). As for a whole key, the increment is the
/// difference between the command's result and the number that it has read.
///
/// @param result the number that the command has computed
/// @param isPart whether the object may hold only some events of the element. It cannot tell then whether its counts
///     are hidden, so the caller must have [ended][#endCounts] those
public record AddFractionToElement(KeyType type, Value name, BigDecimal result, boolean isPart)
        implements Mutation.Recorded, ElementRule {
    public AddFractionToElement(KeyType type, Value name, BigDecimal result) {
        this(type, name, result, false);
    }

    private Element element() {
        return new Element(type, name);
    }

    @Override
    public List<Value> names() {
        return List.of(name);
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return CollectionView.exactNumberOf(List.of(current), element(), terms.wallMillis()) == null
                ? Refusal.NOT_A_NUMBER
                : CollectionStep.refusalIfFull(names(), current, terms);
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        return new CollectionStep(this, current, terms).applyTo(events);
    }

    /// Returns whether the change supersedes all counts of the field, because its value hides them. They would show
    /// beside a fractional count.
    boolean endsCountsIn(StoredObject current, long wallMillis) {
        return !isPart && hidesCountsIn(List.of(current), wallMillis);
    }

    /// Returns whether the field's value hides its counts, if its events are spread over these objects.
    public boolean hidesCountsIn(List<StoredObject> objects, long wallMillis) {
        return CollectionView.valueHidingCounts(objects, element(), wallMillis) != null;
    }

    /// Selects the counts of the field that have not expired.
    public Predicate<Sibling> countsIn(StoredObject object, long wallMillis) {
        return event -> event.elementTotal() != null
                && element().equals(event.element())
                && object.expiryTimeOf(event) > wallMillis;
    }

    /// Removes the counts of the field, and keeps its value and its lifetime.
    public StoredObject endCounts(StoredObject object, NewEvents event, Terms terms) {
        List<Sibling> removal = new RemoveElements(type, names()).createSiblings(object, event, terms);
        return terms.merge()
                .applyElementChange(object, countsIn(object, terms.wallMillis()).or(Sibling::isRemoval), removal);
    }

    /// Returns true only for the previous running total of the same writer.
    @Override
    public boolean replaces(Sibling sibling, Terms terms) {
        return sibling.elementTotal() != null && sibling.isWrittenBy(terms.self());
    }

    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        long wallMillis = terms.wallMillis();
        Sibling hiding = isPart ? null : CollectionView.valueHidingCounts(List.of(current), element(), wallMillis);
        BigDecimal previous = Objects.requireNonNullElse(
                hiding != null
                        ? Decimals.parse(hiding.value())
                        : CollectionView.exactNumberOf(List.of(current), element(), wallMillis),
                BigDecimal.ZERO);
        RunningTotal count = hiding != null ? null : ElementSum.continuedTotalOf(current, element(), terms);
        Amount total =
                Amount.afterIncrement(count, 0, events.first(), wallMillis).plusFraction(result.subtract(previous));
        return List.of(CollectionStep.newCount(element(), total, current, events, terms));
    }
}
