package io.murmur.sim.check.part;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.sim.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The checker of counters accepts correct sums and rejects each kind of wrong one.
class IncrementsAddUpTest {

    private static final Key KEY = Key.of("k");
    private static final ActorId A = new ActorId(new NodeId(0xA), 1);
    private static final Dot DELETE = new Dot(new ActorId(new NodeId(0xB), 1), 1);

    private final History history = new History(new Partitions(2));

    private static Dot a(long counter) {
        return new Dot(A, counter);
    }

    private static OperationId id(long number) {
        return new OperationId(7, number);
    }

    /// Returns a replica's object after A has added `total`, up to its event `counter`.
    private static StoredObject counter(long counter, long total) {
        Sibling sibling = new Sibling(a(counter), counter, id(counter), null, null, new Amount(total, 1, 0));
        return StoredObject.of(VersionVector.of(a(counter)), List.of(sibling));
    }

    private static StoredObject deleted(long upTo, long total) {
        Sibling sibling = new Sibling(DELETE, 9, id(9), null);
        VersionVector context = VersionVector.of(a(upTo)).with(DELETE);
        return StoredObject.of(context, List.of(sibling), Totals.EMPTY.with(new Totals.Entry(a(upTo), total)));
    }

    private History.Operation operation(long number, OperationId write, Outcome outcome) {
        var operation = new History.Operation(number, KEY, write, true, number * 10);
        history.add(operation);
        operation.end(outcome, number * 10 + 5);
        return operation;
    }

    private void add(long number, long amount, StoredObject created, long answer) {
        Outcome outcome = new Outcome.Written(CausalPast.of(created.context()), true, answer);
        history.add(new History.Increment(operation(number, id(number), outcome), amount, null));
        history.created(new History.Creating(a(number), KEY, id(number), created, Attempt.FIRST, number * 10 + 2));
    }

    private int breaches(StoredObject seen) {
        var read = new History.Operation(20, KEY, null, true, 200);
        history.add(read);
        read.end(new Outcome.Read(seen), 205);
        new IncrementsAddUp().check(history);
        return history.violations().size();
    }

    private void addTwice() {
        add(1, 1, counter(1, 1), 1);
        add(2, 2, counter(2, 3), 3);
    }

    private void delete() {
        operation(9, id(9), new Outcome.Written(CausalPast.of(deleted(1, 1).context()), true));
        history.created(new History.Creating(DELETE, KEY, id(9), deleted(1, 1), Attempt.FIRST, 92));
    }

    @Test
    void acceptsSumOfAllIncrements() {
        addTwice();
        assertEquals(0, breaches(counter(2, 3)));
    }

    @Test
    void rejectsMissingIncrement() {
        addTwice();
        assertEquals(1, breaches(counter(1, 1)));
    }

    @Test
    void rejectsIncrementCountedTwice() {
        addTwice();
        assertEquals(2, breaches(counter(2, 5)), "the second is missing, and four was never added");
    }

    @Test
    void rejectsReplyWithoutEarlierIncrement() {
        add(1, 1, counter(1, 1), 1);
        add(2, 2, counter(2, 3), 2);
        assertEquals(1, breaches(counter(2, 3)));
    }

    @Test
    void rejectsIncrementThatDeleteSuperseded() {
        addTwice();
        delete();
        Sibling both = counter(2, 3).siblings().getFirst();
        VersionVector context = VersionVector.of(a(2)).with(DELETE);
        Totals superseded = Totals.EMPTY.with(new Totals.Entry(a(1), 1));
        assertEquals(0, breaches(StoredObject.of(context, List.of(both), superseded)));
        assertEquals(1, breaches(StoredObject.of(context, List.of(both))), "the delete knew the first");
    }

    /// The only copy of the delete was in a row that became corrupt (seed 67,293 of the simulation).
    @Test
    void ignoresDeleteThatWasLost() {
        addTwice();
        delete();
        history.lost(new ReplicaNotice.EventsLost(0, KEY, List.of(DELETE)));
        Sibling both = counter(2, 3).siblings().getFirst();
        assertEquals(0, breaches(StoredObject.of(VersionVector.of(a(2)).with(DELETE), List.of(both))));
    }

    private static final Element FIELD = new Element(KeyType.HASH, Value.of("f"));
    private static final Element OTHER = new Element(KeyType.HASH, Value.of("g"));

    /// Returns a replica's sibling after A has added `total` to a field, up to its event `counter`.
    private static Sibling inField(Element field, long counter, long total) {
        var added = new CountedElement(field, new Amount(total, 1, 0));
        return new Sibling(a(counter), counter, id(counter), null, null, added);
    }

    private static StoredObject hash(VersionVector context, ElementTotals superseded, Sibling... siblings) {
        return StoredObject.of(context, List.of(siblings), new Totals(List.of(), superseded));
    }

    private void addToField(long number, long amount, long total) {
        StoredObject created = hash(VersionVector.of(a(number)), ElementTotals.NONE, inField(FIELD, number, total));
        Outcome outcome = new Outcome.Written(CausalPast.of(created.context()), true, total);
        history.add(new History.Increment(operation(number, id(number), outcome), amount, FIELD));
        history.created(new History.Creating(a(number), KEY, id(number), created, Attempt.FIRST, number * 10 + 2));
    }

    @Test
    void checksFieldLikeSeparateKey() {
        addToField(1, 1, 1);
        addToField(2, 2, 3);
        VersionVector context = VersionVector.of(a(2));
        assertEquals(0, breaches(hash(context, ElementTotals.NONE, inField(FIELD, 2, 3))));
        assertEquals(2, breaches(hash(context, ElementTotals.NONE, inField(OTHER, 2, 3))), "both are lost");
    }

    @Test
    void rejectsIncrementOfRemovedField() {
        addToField(1, 1, 1);
        addToField(2, 2, 3);
        var entry = new ElementTotals.Entry(FIELD, a(1), 1, DELETE);
        var superseded = new ElementTotals(List.of(entry));
        VersionVector context = VersionVector.of(a(1)).with(DELETE);
        var removal = new Sibling(DELETE, 9, id(9), null, null, new Element(KeyType.HASH, null));
        operation(9, id(9), new Outcome.Written(CausalPast.of(context), true));
        history.created(
                new History.Creating(DELETE, KEY, id(9), hash(context, superseded, removal), Attempt.FIRST, 92));
        VersionVector all = context.with(a(2));
        assertEquals(0, breaches(hash(all, superseded, inField(FIELD, 2, 3), removal)));
        assertEquals(1, breaches(hash(all, ElementTotals.NONE, inField(FIELD, 2, 3), removal)));
    }
}
