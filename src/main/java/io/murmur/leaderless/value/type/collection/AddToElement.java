package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Increments the number in a hash field or a score (`HINCRBY`, `ZINCRBY`). A missing element counts as 0.
///
/// The coordinator executes the change in a *second round* if other replicas report state that its own replica
/// lacked.
///
/// @param type the type of the collection, which is a hash or a sorted set
/// @param amount the number to add, which may be negative
/// @param before in the second round, the event that the first round created. Null in the first round
public record AddToElement(
        KeyType type, Value name, long amount, @Nullable Dot before) implements ElementChange {

    static final int FLAG_INCREMENT = 8;
    private static final int FLAG_SECOND_ROUND = 16;

    public AddToElement(KeyType type, Value name, long amount) {
        this(type, name, amount, null);
    }

    /// Returns the element that is incremented.
    public Element element() {
        return new Element(type, name);
    }

    @Override
    public List<Value> names() {
        return List.of(name);
    }

    @Override
    public AddToElement forSecondRound(Dot event) {
        return new AddToElement(type, name, amount, event);
    }

    @Override
    public boolean isIncrement() {
        return true;
    }

    @Override
    public @Nullable Refusal refusalOfElements(StoredObject current, Terms terms) {
        Sibling visible = CollectionView.find(current, element(), terms.wallMillis());
        // Only a hash field can fail to be a number or overflow. A score is a floating-point number.
        Refusal numberRefusal = visible == null || type == KeyType.SORTED_SET
                ? null
                : CounterAdd.refusalOf(CounterView.parseNumber(visible.value()), amount);
        return numberRefusal == null ? CollectionStep.refusalIfFull(names(), current, terms) : numberRefusal;
    }

    /// Returns true only for the previous running total of the same writer. An increment leaves the other events of
    /// the element in place.
    @Override
    public boolean replaces(Sibling sibling, Terms terms) {
        return sibling.elementTotal() != null && sibling.isWrittenBy(terms.self());
    }

    /// Returns the sibling with the new running total. A second round adds the amount again only if the increment of
    /// the first round is not counted any more.
    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        RunningTotal currentTotal = ElementSum.continuedTotalOf(current, element(), terms);
        boolean isAlreadyCounted =
                ElementSum.isCounted(current, element(), before, terms) && terms.isEnabled(Safeguard.ADD_ONCE);
        Amount newTotal =
                Amount.afterIncrement(currentTotal, isAlreadyCounted ? 0 : amount, events.first(), terms.wallMillis());
        return List.of(CollectionStep.newCount(element(), newTotal, current, events, terms));
    }

    @Override
    public boolean isContainedIn(Sibling sibling, Effect effect) {
        return element().equals(sibling.element()) && effect.isCountedIn(sibling);
    }

    @Override
    public boolean isIncomplete(Effect effect) {
        return new CollectionEffect(this, effect).hasExpired();
    }

    @Override
    public boolean hasWrongType(StoredObject stateWithoutChange, ConflictRule rule, long wallMillis) {
        return CollectionEffect.hasOtherType(type, stateWithoutChange, rule, wallMillis);
    }

    /// Returns the element's new number, encoded as by [ElementSum#encodedNumber].
    @Override
    public long replyNumber(Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        return ElementSum.encodedNumber(
                type, CollectionView.find(effect.withoutLaterIncrements(), element(), effect.wallMillis()));
    }

    @Override
    public void writeTo(BytesWriter out) {
        out.u8(Element.codeOf(type) | FLAG_INCREMENT | (before == null ? 0 : FLAG_SECOND_ROUND));
        out.bytes(name.bytes()).i64(amount);
        if (before != null) {
            before.writeTo(out);
        }
    }

    static AddToElement read(int kind, BytesReader in) {
        KeyType type = Element.typeOf(kind & ~(FLAG_INCREMENT | FLAG_SECOND_ROUND));
        if (type == KeyType.SET) {
            throw new MalformedBytes("a member of a set cannot be incremented");
        }
        Value name = Value.ofOwned(in.bytes());
        return new AddToElement(type, name, in.i64(), (kind & FLAG_SECOND_ROUND) == 0 ? null : Dot.readFrom(in));
    }
}
