package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ReadOrderTest {
    private static final Key KEY = Key.of("k");
    private static final Outcome FAILED = new Outcome.Failed(Failure.TRY_AGAIN);

    private static Outcome.Read version(long counter) {
        Dot dot = new Dot(new ActorId(new NodeId(1), 1), counter);
        return new Outcome.Read(StoredObject.of(VersionVector.EMPTY.with(dot), List.of()));
    }

    /// Starts one read for each outcome, and finishes the last read first.
    private static List<Outcome> finishBackwards(Safeguards safeguards, Outcome... outcomes) {
        ReadOrder order = new ReadOrder(safeguards);
        List<Outcome> delivered = new ArrayList<>(List.of(outcomes));
        List<ReadOrder.Read> reads =
                delivered.stream().map(_ -> order.begin(KEY)).toList();
        for (int i = outcomes.length - 1; i >= 0; i--) {
            int index = i;
            order.finish(reads.get(index), outcomes[index], outcome -> delivered.set(index, outcome));
        }
        return delivered;
    }

    @Test
    void laterReadIncludesEarlierOnesDespiteFailure() {
        assertEquals(
                List.of(version(2), FAILED, version(2), version(3)),
                finishBackwards(Safeguards.ALL, version(2), FAILED, version(1), version(3)));
    }

    @Test
    void goesBackWithoutSafeguard() {
        assertEquals(
                List.of(version(2), version(1)),
                finishBackwards(Safeguards.without(Safeguard.MERGE_OVERLAPPING_READS), version(2), version(1)));
    }

    @Test
    void waitsForNoOtherKeyAndForgetsFinishedReads() {
        ReadOrder order = new ReadOrder(Safeguards.ALL);
        List<Outcome> delivered = new ArrayList<>();
        var _ = order.begin(Key.of("other"));
        order.finish(order.begin(KEY), version(2), delivered::add);
        order.finish(order.begin(KEY), version(1), delivered::add);
        assertEquals(List.of(version(2), version(1)), delivered);
    }

    /// A merge would take each element for a deleted one, because the other object lacks it.
    @Test
    void doesNotMergeElements() {
        Outcome first =
                new Outcome.LookedUp(version(1).object(), version(2).object().context());
        Outcome second =
                new Outcome.LookedUp(version(2).object(), version(2).object().context());
        assertEquals(List.of(second, first), finishBackwards(Safeguards.ALL, second, first));
    }

    /// Replies from rows cannot be merged, so the later read is repeated.
    @Test
    void repeatsQueryThatSawLessThanEarlierOne() {
        ReadOrder order = new ReadOrder(Safeguards.ALL);
        List<Outcome> delivered = new ArrayList<>();
        AtomicInteger retries = new AtomicInteger();
        ReadOrder.Read first = order.begin(KEY, retries::incrementAndGet);
        ReadOrder.Read second = order.begin(KEY, retries::incrementAndGet);
        order.finish(second, queried(1), delivered::add);
        order.finish(first, queried(2), delivered::add);
        assertEquals(1, retries.get());
        order.finish(second, queried(3), delivered::add);
        assertEquals(List.of(queried(2), queried(3)), delivered);
    }

    private static Outcome queried(long counter) {
        return new Outcome.Executed(
                Value.EMPTY, VersionVector.of(new Dot(new ActorId(new NodeId(1), 1), counter)), false);
    }
}
