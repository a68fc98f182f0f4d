package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Increments the number in a hash field or a score (`HINCRBY`, `ZINCRBY`). A missing element counts as 0.
///
/// @param type the type of the collection, which is a hash or a sorted set
/// @param amount the number to add, which may be negative
public record AddToElement(KeyType type, Value name, long amount) implements ElementChange {

    static final int FLAG_INCREMENT = 8;

    /// Returns the element that is incremented.
    public Element element() {
        return new Element(type, name);
    }

    @Override
    public List<Value> names() {
        return List.of(name);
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

    /// Returns the sibling with the new running total.
    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        RunningTotal currentTotal = ElementSum.continuedTotalOf(current, element(), terms);

        Amount newTotal = Amount.afterIncrement(currentTotal, amount, events.first(), terms.wallMillis());
        return List.of(CollectionStep.newCount(element(), newTotal, current, events, terms));
    }

    /// Returns the element's new number, encoded as by [ElementSum#encodedNumber].
    @Override
    public long replyNumber(StoredObject before, Terms terms) {
        return ElementSum.encodedNumber(type, CollectionView.valueAfter(before, element(), amount, terms.wallMillis()));
    }

    @Override
    public void writeTo(BytesWriter out) {
        out.u8(Element.codeOf(type) | FLAG_INCREMENT);
        out.bytes(name.bytes()).i64(amount);
    }

    static AddToElement read(int kind, BytesReader in) {
        KeyType type = Element.typeOf(kind & ~FLAG_INCREMENT);
        if (type == KeyType.SET) {
            throw new MalformedBytes("a member of a set cannot be incremented");
        }
        Value name = Value.ofOwned(in.bytes());
        return new AddToElement(type, name, in.i64());
    }
}
