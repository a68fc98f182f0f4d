package io.murmur.leaderless.replica.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.RandomHistory;
import io.murmur.leaderless.value.RandomHistory.Written;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A replica that has the old object can be sent only the change. This is tested on states that random
/// histories reach.
@Execution(ExecutionMode.CONCURRENT)
class ChangesTest {

    private static final int SEEDS = Tier.choose(400, 3000);
    private static final int STEPS = 30;
    private static final Key KEY = Key.of("k");
    private static final Routing ROUTING = new Routing(1, 0, 1);

    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    private static ReplicaRequest.Merge whole(Written write) {
        RowChange row = new RowChange(0, KEY, write.before(), write.after());
        List<Dot> applied = new ArrayList<>(row.addedDots());
        applied.addAll(row.removedDots());
        return new ReplicaRequest.Merge(ROUTING, KEY, write.after(), applied);
    }

    @Test
    void aChangeHasTheSameEffectAsTheWholeObject() {
        int enough = 0;
        int different = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            for (Written write : history.writes()) {
                var change = Changes.toDelta(whole(write), write.before().context());
                StoredObject current = history.anyReached().object();
                StoredObject merged =
                        merge.merge(current, Changes.expand(current, change).object());
                boolean isSame = merged.equals(merge.merge(current, write.after()));
                boolean isEnough = Changes.isApplicable(change, current);
                assertTrue(isSame || !isEnough, () -> write + " at " + current);
                enough += isEnough ? 1 : 0;
                different += isSame ? 0 : 1;
            }
        }
        assertTrue(enough > SEEDS && different > SEEDS, enough + " times enough, " + different + " times not");
    }

    /// The usual case, in which the other replicas hold the same object as the writing one.
    @Test
    void aChangeAndTheOldObjectGiveTheNewObject() {
        for (int seed = 0; seed < SEEDS; seed++) {
            for (Written write : new RandomHistory(seed, STEPS).writes()) {
                ReplicaRequest.Merge whole = whole(write);
                var change = Changes.toDelta(whole, write.before().context());
                assertEquals(whole, Changes.expand(write.before(), change), "seed " + seed);
            }
        }
    }
}
