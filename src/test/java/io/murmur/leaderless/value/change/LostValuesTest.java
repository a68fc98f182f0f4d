package io.murmur.leaderless.value.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Tests what an addition does with a `SET` that has lost under last-writer-wins, but whose time keeps a sum alive.
class LostValuesTest {

    private static final Sibling LOST = new Sibling(dotOf(1), 1, new OperationId(1, 1), Value.of("5"), Expiry.at(900));
    private static final Sibling WINNER =
            new Sibling(dotOf(2), 2, new OperationId(2, 1), Value.of("7"), Expiry.at(100));
    private static final Sibling SUM = new Sibling(dotOf(3), 3, new OperationId(3, 1), null, null, new Amount(1, 1, 0));
    private static final StoredObject MERGED = StoredObject.of(
            VersionVector.of(LOST.dot()).with(WINNER.dot()).with(SUM.dot()), List.of(LOST, WINNER, SUM));

    private static Dot dotOf(long node) {
        return new Dot(new ActorId(new NodeId(node), 1), 1);
    }

    private static StoredObject afterAddition(Predicate<Sibling> superseded) {
        var rules = new Terms.Rules(8, 8, new ObjectMerge(Safeguards.ALL), Safeguards.ALL);
        var added = new Sibling(dotOf(4), 4, new OperationId(4, 1), null, null, new Amount(1, 1, 0));
        var terms = new Terms(
                rules,
                ConflictRule.LAST_WRITER,
                added.dot().actor(),
                added.operation(),
                Attempt.FIRST,
                MERGED.past(),
                50);
        return Addition.apply(MERGED, superseded, List.of(added), terms);
    }

    @Test
    void keepsTheLostValueBesideTheWinner() {
        StoredObject after = afterAddition(_ -> false);

        assertTrue(after.holds(LOST.dot()));
        assertEquals(900, after.keyExpiryTimeOf(SUM));
    }

    @Test
    void removesTheLostValueWithTheWinner() {
        assertFalse(afterAddition(WINNER::equals).holds(LOST.dot()));
    }
}
