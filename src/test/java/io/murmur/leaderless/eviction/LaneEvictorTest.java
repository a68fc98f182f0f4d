package io.murmur.leaderless.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Evictable;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.execution.MemoryReplica;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneEvictorTest {

    private final CacheLane lane = new CacheLane();
    private final CacheLane.Limit cache = lane.limit("cache");
    private boolean mayEvict = true;
    private final RecordedOutputs<Void> out = new RecordedOutputs<>();
    private final VictimChecks checks = new VictimChecks(lane, () -> lane.namespaces, out, Safeguards.ALL, 0);
    private final LaneEvictor evictor = new LaneEvictor(lane.sizes, lane, checks);

    /// Runs one step, in which the other replica agrees at once.
    private List<ReplicaRequest.Evict> step(int requests) {
        evictor.step(lane.cluster, () -> mayEvict, requests, lane.now());
        for (Output<Void> output : out.drain()) {
            if (output instanceof Output.Send<Void>(var to, ReplicaRequest.Read read, _)) {
                checks.onReply(
                        to, new ReplicaReply.Held(read.routing().correlation(), StoredObject.ABSENT), lane.now());
            }
        }
        return checks.takeConfirmed(lane.cluster, lane.now());
    }

    /// Writes keys of 100 bytes each.
    private List<Key> fill(int partition, int database, String prefix, int count) {
        List<Key> keys = IntStream.range(0, count)
                .mapToObj(i -> Key.inDatabase(database, Key.of(prefix + i).bytes()))
                .toList();
        keys.forEach(key -> lane.set(partition, key, 100 - key.name().length));
        return keys;
    }

    /// Runs the lane for three seconds, and returns the evicted keys.
    private List<Key> run() {
        return run(_ -> {});
    }

    private List<Key> run(IntConsumer beforeStep) {
        lane.settle();
        List<Key> evicted = new ArrayList<>();
        for (int step = 0; step < 150; step++) {
            beforeStep.accept(step);
            lane.millis += 20;
            for (ReplicaRequest.Evict eviction : step(0)) {
                lane.delete(eviction.routing().partition(), eviction.key());
                evicted.add(eviction.key());
            }
        }
        return evicted;
    }

    @Test
    void shrinksToALoweredLimitAndSparesUsedKeysAndOtherNamespacesAndDatabases() {
        List<Key> keys = fill(0, 2, "cache:", 1_000);
        fill(0, 0, "cache:", 500);
        fill(0, 2, "job:", 3_000);
        keys.subList(0, 300).forEach(cache::touch);
        cache.database = 2;
        cache.bytesMax = 60_000;
        List<Key> evicted = run();
        assertTrue(Set.copyOf(keys.subList(300, 1_000)).containsAll(evicted));
        assertTrue(evicted.size() >= 400 && evicted.size() <= 420, evicted.size() + " keys were evicted");
        assertFalse(evictor.isActive());
    }

    @Test
    void leavesTheShareOfAnotherNodeWhileItsEvictionsArriveAndTakesItOverOtherwise() {
        fill(0, 0, "cache:own", 1_000);
        List<Key> others = fill(1, 0, "cache:other", 1_000);
        cache.bytesMax = 150_000;
        int ownShare = run(step -> lane.receiveEviction(1, others.get(step))).size();
        assertTrue(ownShare >= 250 && ownShare <= 255, ownShare + " keys were evicted");
        run();
        assertEquals(0, cache.excessShare(0));
    }

    @Test
    void expiredKeysGoFirstThoughTheyWereUsedLast() {
        cache.bytesMax = 4_500;
        fill(0, 0, "cache:", 40);
        lane.settle();
        Set<Key> expired =
                IntStream.range(0, 20).mapToObj(i -> Key.of("cache:x" + i)).collect(Collectors.toSet());
        expired.forEach(key -> lane.set(0, key, 90, lane.millis + 1));
        assertEquals(expired, Set.copyOf(run()));
    }

    @Test
    void evictsOnlyExpiringKeysIfTheLimitSaysSoAndThenReportsThatNothingIsLeft() {
        fill(0, 0, "cache:", 3_000);
        Key expiring = Key.of("cache:expiring");
        lane.set(0, expiring, 10, lane.millis + 60_000);
        cache.evictable = Evictable.EXPIRING;
        cache.bytesMax = 1_000;
        assertEquals(List.of(expiring), run());
        assertTrue(cache.hasNothingToEvict);
    }

    @Test
    void expiringFieldsDoNotMakeAKeyAnExpiringKey() {
        String field = "HSETEX k EX 60 FIELDS 1 f v";
        Key expiring = Key.of("cache:expiring");
        lane.store(0, Key.of("cache:fields"), MemoryReplica.objectAfter(lane.millis, field), Provenance.Source.SENT);
        lane.store(0, expiring, MemoryReplica.objectAfter(lane.millis, field, "EXPIRE k 90"), Provenance.Source.SENT);
        cache.evictable = Evictable.EXPIRING;
        cache.bytesMax = 1;
        assertEquals(List.of(expiring), run());
        cache.evictable = Evictable.ALL;
        assertEquals(List.of(Key.of("cache:fields")), run());
    }

    @Test
    void evictsForAPartitionOnlyWhileItsEarlierReplicasAreUnreachable() {
        fill(1, 0, "cache:", 20);
        cache.bytesMax = 1_000;
        assertEquals(List.of(), run());
        lane.cluster = TestCluster.of(CacheLane.SELF, lane.cluster.partitionMap(), CacheLane.SELF::equals);
        run();
        assertTrue(cache.usage(0).bytes() >= 900 && cache.usage(0).bytes() <= 1_000, cache.usage(0)::toString);
    }

    @Test
    void choosesNoMoreThanTheExcessWhileRepliesAreLate() {
        fill(0, 0, "cache:", 1_000);
        cache.bytesMax = 90_000;
        lane.settle();

        for (int i = 0; i < 50; i++) {
            lane.millis += 20;
            evictor.step(lane.cluster, () -> true, 0, lane.now());
        }

        assertEquals(100, step(0).size());
    }

    @Test
    void evictsNothingWhileTheLaneMayNotDelete() {
        fill(0, 0, "cache:", 20);
        cache.bytesMax = 1_000;
        mayEvict = false;
        assertEquals(List.of(), run());
    }

    @Test
    void laneWithABacklogPushesFewDeletes() {
        fill(0, 0, "job:", 8_000);
        lane.limit("default").bytesMax = 1_000;
        lane.settle();
        assertEquals(List.of(), step(0));
        lane.millis += 1_000;
        var withBacklog = step(3_000);
        assertEquals(64, withBacklog.size());
        var withoutBacklog = step(500);
        assertEquals(1_000, withoutBacklog.size());
    }

    @Test
    void stepLoadsABoundedAmountOfLargeValues() {
        IntStream.range(0, 40).forEach(i -> lane.set(0, Key.of("cache:" + i), 300_000));
        cache.bytesMax = 1_000;
        lane.settle();
        step(0).forEach(eviction -> lane.delete(0, eviction.key()));
        lane.millis += 1_000;
        assertEquals(4, step(0).size());
    }
}
