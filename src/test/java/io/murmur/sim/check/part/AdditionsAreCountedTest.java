package io.murmur.sim.check.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.sim.History;
import io.murmur.sim.World;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The checker of HyperLogLogs accepts correct histories and rejects each kind of wrong one.
class AdditionsAreCountedTest {

    private static final Key KEY = Key.of("k");
    private static final Dot DOT = new Dot(new ActorId(new NodeId(0xA), 1), 1);
    private static final Outcome UNKNOWN = new Outcome.Failed(Failure.UNKNOWN);

    private final History history = new History(new Partitions(2));

    private static HyperLogLog of(int... names) {
        return HyperLogLog.ofElements(
                IntStream.of(names).mapToObj(AdditionsAreCounted::nameOf).toList());
    }

    private static Mutation unite(int... names) {
        return new HyperLogLogAdd(of(names));
    }

    private static Outcome written(long number) {
        return new Outcome.Written(CausalPast.EMPTY, true, number);
    }

    private void change(long number, Mutation mutation, Outcome outcome, long took) {
        boolean isPlain = mutation.isOfWholeKey();
        var operation =
                new History.Operation(number, KEY, new OperationId(1, number), isPlain, number * 10 * World.MILLI);
        history.add(operation);
        history.add(new History.Change(operation, mutation));
        operation.end(outcome, (number * 10 + took) * World.MILLI);
    }

    private void add(long number, int... names) {
        change(number, unite(names), written(1), 5);
    }

    private void delete(long number) {
        change(number, new Mutation.Delete(), written(0), 5);
    }

    private int breaches(int... names) {
        Sibling sibling = new Sibling(DOT, 1, new OperationId(1, 1), null, null, new HyperLogLogAddition(of(names)));
        var read = new History.Operation(90, KEY, null, true, 900 * World.MILLI);
        history.add(read);
        read.end(new Outcome.Read(StoredObject.of(VersionVector.of(DOT), List.of(sibling))), 905 * World.MILLI);
        int before = history.violations().size();
        new AdditionsAreCounted(ConflictRule.SIBLINGS, true).check(history);
        return history.violations().size() - before;
    }

    @Test
    void rejectsMissingElement() {
        add(1, 1);
        add(2, 2, 3);
        assertEquals(0, breaches(1, 2, 3));
        assertEquals(1, breaches(2, 3));
    }

    @Test
    void rejectsDeletedElementThatIsCounted() {
        add(1, 1);
        delete(2);
        add(3, 2);
        assertEquals(0, breaches(2));
        assertEquals(1, breaches(1, 2));
    }

    @Test
    void acceptsElementAddedAgainAfterDelete() {
        add(1, 1);
        delete(2);
        add(3, 1);
        assertEquals(0, breaches(1));
    }

    /// The addition may have merged in the elements that it knew before the delete reached its replica.
    @Test
    void acceptsDeletedElementKeptByConcurrentAddition() {
        add(1, 1);
        change(2, unite(2), written(1), 15);
        delete(3);
        assertEquals(0, breaches(1, 2));
    }

    @Test
    void acceptsLateEffectOfWriteWithUnknownOutcome() {
        add(1, 1);
        change(2, new Mutation.Delete(), UNKNOWN, 5);
        change(3, unite(2), UNKNOWN, 5);
        delete(4);
        assertEquals(0, breaches());
        assertEquals(0, breaches(1, 2));
    }

    @Test
    void rejectsElementOfRefusedAddition() {
        delete(1);
        change(2, unite(1), new Outcome.Failed(Failure.WRONG_TYPE), 5);
        assertEquals(1, breaches(1));
    }

    @Test
    void rejectsReplyThatCountedElementIsNew() {
        add(1, 1);
        change(2, unite(1), written(1), 5);
        assertEquals(1, breaches(1));
    }

    @Test
    void rejectsReplyThatDeletedElementIsNotNew() {
        add(1, 1);
        delete(2);
        change(3, unite(1), written(0), 5);
        assertEquals(1, breaches(1));
    }

    @Test
    void acceptsReplyThatIncludesConcurrentAddition() {
        add(1, 1);
        change(2, unite(1), written(1), 20);
        change(3, unite(1), written(0), 5);
        assertEquals(0, breaches(1));
    }

    @Test
    void rejectsWrongTypeForExistingHyperLogLog() {
        add(1, 1);
        change(2, unite(2), new Outcome.Failed(Failure.WRONG_TYPE), 5);
        assertEquals(1, breaches(1));
    }

    @Test
    void acceptsMissingElementOnlyIfKeyMayHaveExpired() {
        add(1, 1);
        change(2, new Mutation.Expire(Long.MAX_VALUE - 1), written(0), 5);
        assertEquals(0, breaches());
        change(3, new Mutation.Expire(Lifetime.ENDLESS), written(0), 5);
        assertTrue(breaches() > 0);
    }

    @Test
    void rejectsElementAfterKeyWasSet() {
        add(1, 1);
        change(2, Mutation.set(Value.of("v")), written(0), 5);
        assertEquals(1, breaches(1));
    }

    /// The read begins at 900 ms, before or after the refusal.
    @ParameterizedTest
    @ValueSource(longs = {1000, 500})
    void rejectsEffectOfRefusedExpiry(long took) {
        add(1, 1);
        var expiry = new Mutation.Expire(World.wallMillis(100 * World.MILLI));
        change(2, expiry, new Outcome.Failed(Failure.NO_SUCH_KEY), took);
        delete(91);
        breaches();
        assertTrue(history.violations().stream().anyMatch(found -> found.startsWith("not counted")));
    }
}
