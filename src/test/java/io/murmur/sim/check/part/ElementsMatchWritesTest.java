package io.murmur.sim.check.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.World;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The checker of elements accepts correct histories and rejects each kind of wrong one.
class ElementsMatchWritesTest {

    private static final Key KEY = Key.of("k");
    private static final Value NAME = Value.of("x");
    private static final Mutation PUT =
            new PutElements(KeyType.HASH, List.of(new PutElements.Entry(NAME, Value.of("v"))));
    private static final Mutation REMOVE = new RemoveElements(KeyType.HASH, List.of(NAME));
    private static final Outcome UNKNOWN = new Outcome.Failed(Failure.UNKNOWN);
    private static final Outcome REFUSED = new Outcome.Failed(Failure.OVERLOADED);

    private History history = new History(new Partitions(2));
    private boolean clocksAreRight = true;

    private static OperationId id(long number) {
        return new OperationId(7, number);
    }

    private static Dot dot(long number) {
        return new Dot(new ActorId(new NodeId(0xA), 1), number);
    }

    private static Outcome written(long number) {
        return new Outcome.Written(CausalPast.EMPTY, true, number);
    }

    /// Adds a change that begins at ten times its number and takes `millis`.
    private void change(long number, Mutation mutation, Outcome outcome, long millis) {
        var operation =
                new History.Operation(number, KEY, id(number), mutation.isOfWholeKey(), number * 10 * World.MILLI);
        history.add(operation);
        history.add(new History.Change(operation, mutation));
        operation.end(outcome, (number * 10 + millis) * World.MILLI);
    }

    private void change(long number, Mutation mutation) {
        change(number, mutation, written(1), 5);
    }

    /// Adds a put with the context that its client sent, and the one in its reply.
    private void put(long number, @Nullable CausalPast sent, CausalPast replied) {
        change(number, PUT, new Outcome.Written(replied, true, 0), 5);
        var put = new ClientOperation.Put(KEY, PUT, sent, id(number), AttemptCount.ONLY, 0);
        history.note(new Fact.Sent(history.operations().getLast(), put));
    }

    private void refused(long number, Mutation mutation, long millis) {
        change(number, mutation, new Outcome.Failed(Failure.WRONG_TYPE), millis);
    }

    /// Adds a read that shows nothing, and counts the violations of one kind.
    private long breachesOf(String kind) {
        breaches();
        return history.violations().stream()
                .filter(violation -> violation.startsWith(kind))
                .count();
    }

    private int breaches(long... shown) {
        StoredObject seen = StoredObject.ABSENT;
        for (long number : shown) {
            Sibling sibling =
                    new Sibling(dot(number), number, id(number), Value.of("v"), null, new Element(KeyType.HASH, NAME));
            seen = StoredObject.of(VersionVector.of(sibling.dot()), List.of(sibling));
        }
        var read = new History.Operation(20, KEY, null, true, 200 * World.MILLI);
        history.add(read);
        read.end(new Outcome.Read(seen), 205 * World.MILLI);
        new ElementsMatchWrites(clocksAreRight).check(history);
        return history.violations().size();
    }

    @Test
    void rejectsMissingElement() {
        change(1, PUT);
        assertEquals(0, breaches(1));
        assertEquals(1, breaches());
    }

    @Test
    void rejectsRemovedElementThatIsShown() {
        change(1, PUT);
        change(2, REMOVE, written(1), 5);
        assertEquals(0, breaches());
        assertEquals(1, breaches(1));
    }

    @Test
    void deleteRemovesElementsButRefusedRemovalDoesNot() {
        change(1, PUT);
        change(2, REMOVE, REFUSED, 5);
        assertEquals(1, breaches());
        change(3, new Mutation.Delete());
        assertEquals(2, breaches(1));
    }

    @Test
    void acceptsEitherResultOfConcurrentWrites() {
        change(1, PUT, written(1), 100);
        change(2, REMOVE);
        assertEquals(0, breaches());
        assertEquals(0, breaches(1));
    }

    @Test
    void acceptsLateEffectOfWriteWithUnknownOutcome() {
        change(1, REMOVE, UNKNOWN, 5);
        change(2, PUT);
        assertEquals(0, breaches());
        change(3, PUT, UNKNOWN, 5);
        change(4, REMOVE);
        assertEquals(0, breaches(3));
    }

    @Test
    void rejectsReplacedValueOfField() {
        change(1, PUT);
        change(2, PUT, written(0), 5);
        assertEquals(0, breaches(2));
        assertEquals(1, breaches(1));
    }

    @ParameterizedTest
    @CsvSource({"false, false, false, 0", "true, false, false, 1", "false, true, false, 1", "false, false, true, 1"})
    void acceptsEarlierValueOnlyIfClocksAreWrongAndWriteWithContextDoesNotKnowIt(
            boolean hasRightClocks, boolean isInContext, boolean isInReply, int expected) {
        clocksAreRight = hasRightClocks;
        CausalPast first = CausalPast.of(VersionVector.of(dot(1)));
        change(1, PUT);
        put(2, isInContext ? first : CausalPast.EMPTY, isInReply ? first : CausalPast.EMPTY);

        assertEquals(0, breaches(2));
        assertEquals(expected, breaches(1));
    }

    @Test
    void rejectsValueThatWriteWithoutContextReplacedEvenIfClocksAreWrong() {
        clocksAreRight = false;
        change(1, PUT);
        put(2, CausalPast.EMPTY, CausalPast.EMPTY);
        put(3, null, CausalPast.EMPTY);

        assertEquals(1, breaches(1));
    }

    @Test
    void rejectsReplyThatExistingElementIsNew() {
        change(1, PUT);
        change(2, PUT, written(1), 5);
        assertEquals(1, breaches(2));
    }

    /// The third put replaced the first, so the element has the timestamp of the third put. That timestamp is later
    /// than the start of the second put.
    @Test
    void acceptsElementReportedAsNewIfPutAgainConcurrently() {
        change(1, PUT);
        change(2, PUT, written(1), 100);
        change(3, PUT, written(0), 5);
        assertEquals(0, breaches(3));
    }

    @Test
    void acceptsElementReportedAsNewIfEarlierPutIsInProgress() {
        change(1, PUT);
        change(2, PUT, written(0), 20);
        change(3, PUT, written(1), 5);
        assertEquals(0, breaches(3));
    }

    @Test
    void rejectsElementReportedAsNewIfPutAgainEarlier() {
        change(1, PUT);
        change(2, PUT, written(0), 5);
        change(3, PUT, written(1), 5);
        assertTrue(breaches(3) > 0);
    }

    /// The read begins before or after the refusal.
    @ParameterizedTest
    @ValueSource(longs = {500, 5})
    void rejectsElementOfRefusedPut(long millis) {
        change(1, PUT);
        change(2, REMOVE);
        refused(3, PUT, millis);
        assertTrue(breaches(3) > 0);
    }

    /// The read begins at 200 ms, and the `SET` after it explains the refusal.
    @ParameterizedTest
    @ValueSource(longs = {500, 175})
    void rejectsEffectOfRefusedRemovalOrExpiry(long millis) {
        for (Mutation mutation : List.of(REMOVE, new Mutation.Expire(World.wallMillis(100 * World.MILLI)))) {
            history = new History(new Partitions(2));
            change(1, PUT);
            refused(2, mutation, millis);
            change(21, Mutation.set(Value.of("text")));
            assertEquals(1, breachesOf("an element is not there"), mutation::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 35})
    void rejectsReplyThatMissesElementOfRefusedRemoval(long millis) {
        change(1, PUT);
        refused(2, REMOVE, millis);
        change(6, REMOVE, written(0), 5);
        assertEquals(1, breachesOf("answered as if there was no"));
    }

    @Test
    void rejectsNoSuchKeyForExistingCollection() {
        change(1, PUT);
        change(2, new Mutation.Expire(5), new Outcome.Failed(Failure.NO_SUCH_KEY), 5);
        assertEquals(1, breaches(1));
    }

    @Test
    void acceptsMissingElementOnlyIfKeyMayHaveExpired() {
        change(1, PUT);
        change(2, new Mutation.Expire(Long.MAX_VALUE - 1));
        assertEquals(0, breaches());
        change(3, new Mutation.Expire(Lifetime.ENDLESS));
        assertEquals(2, breaches(), "neither read shows it");
    }
}
