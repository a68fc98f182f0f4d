package io.murmur.capacity;

import static io.murmur.capacity.TestNodes.MIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The decisions of a single node about the limits of namespaces and of a database.
class QuotaTest {

    private static final SizeLimit NONE = SizeLimit.NONE;
    private static final double PRECISION = 1e-6;

    private final TestNodes nodes = new TestNodes(1, TestNodes.limits(NONE, NONE, NONE));
    private final NamespaceCapacity cache = nodes.of(0, "cache");
    private final NamespaceCapacity jobs = nodes.of(0, "jobs");
    private final NamespaceCapacity others = nodes.of(0, "default");

    private static SizeLimit limit(long mebibytes, WhenFull whenFull) {
        return new SizeLimit(mebibytes * MIB, whenFull);
    }

    private void configure(SizeLimit ofCache, SizeLimit ofJobs, SizeLimit ofDatabase) {
        nodes.configure(TestNodes.limits(ofCache, ofJobs, ofDatabase));
    }

    private static void setSize(NamespaceCapacity namespace, long mebibytes) {
        namespace.report(0, 0, new Usage(mebibytes, mebibytes * MIB));
    }

    @Test
    void appliesALimitToDataThatExistsAndRemovesItAgain() {
        setSize(cache, 200);
        assertEquals(0, cache.limitedDatabases());
        assertFalse(nodes.node(0).capacities.tracksUses());

        configure(limit(100, WhenFull.EVICT), NONE, NONE);
        assertEquals(0xFFFF, cache.limitedDatabases());
        assertEquals(0.51, cache.excessShare(0), PRECISION);
        assertEquals(0, jobs.limitedDatabases());

        configure(NONE, NONE, NONE);
        assertEquals(Room.FREE, cache.room(0));
        assertEquals(Evictable.NONE, cache.evictable(0));
    }

    @Test
    void evictsAboveTheLimitAndDelaysWritesWhenFarAbove() {
        configure(limit(100, WhenFull.EVICT), NONE, NONE);
        setSize(cache, 100);
        assertEquals(0, cache.excessShare(0));
        cache.report(1, 3, new Usage(1, 4 * MIB));
        assertEquals(Evictable.ALL, cache.evictable(0));
        assertEquals(Room.FREE, cache.room(0));
        setSize(cache, 102);
        assertEquals(Room.EVICTION_BEHIND, cache.room(3));
        cache.withdraw(0);
        assertEquals(Room.FREE, cache.room(3));
    }

    @Test
    void refusesAtTheLimitAndDrainingBeyondTheHeadroom() {
        configure(NONE, limit(100, WhenFull.AUTO), NONE);
        setSize(jobs, 99);
        assertEquals(Room.FREE, jobs.room(0));
        setSize(jobs, 100);
        nodes.run(1_000);
        setSize(jobs, 149);
        nodes.run(1_000);
        assertEquals(Room.HEADROOM, jobs.room(0));
        setSize(jobs, 150);
        assertEquals(Room.NONE, jobs.room(0));
        assertEquals(0, jobs.excessShare(0));
        assertTrue(jobs.describeRefusal(0).contains("namespace jobs"));
        assertEquals(Room.FREE, cache.room(0));
    }

    @Test
    void leavesHeadroomAboveASizeThatIsFarOverTheLimit() {
        configure(NONE, limit(100, WhenFull.REFUSE), NONE);
        setSize(jobs, 120);
        nodes.run(1_000);
        // A second replica reports late, as after a restart.
        jobs.report(1, 0, new Usage(1, 400 * MIB));
        nodes.run(1_000);
        assertEquals(Room.HEADROOM, jobs.room(0));
        setSize(jobs, 20);
        nodes.run(1_000);
        setSize(jobs, 70);
        assertEquals(Room.NONE, jobs.room(0));
    }

    @Test
    void takesTheExcessOfADatabaseOnlyFromEvictableNamespaces() {
        configure(NONE, limit(1_000, WhenFull.AUTO), limit(100, WhenFull.EVICT));
        setSize(jobs, 78);
        setSize(cache, 30);
        setSize(others, 10);
        assertEquals(0.5, cache.excessShare(0), PRECISION);
        assertEquals(0.5, others.excessShare(0), PRECISION);
        assertEquals(0, jobs.excessShare(0));
        assertEquals(Evictable.NONE, jobs.evictable(0));
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
        assertEquals(Room.FREE, jobs.room(0), "a protected namespace does not wait for eviction");
        assertEquals(0, cache.excessShare(1));
        assertEquals(1, cache.limitedDatabases());
        assertEquals(100 * MIB, jobs.bytesMax(0));
    }

    @Test
    void refusesInADatabaseThatIsFullOfProtectedKeys() {
        configure(NONE, new SizeLimit(0, WhenFull.REFUSE), limit(100, WhenFull.EVICT));
        setSize(jobs, 100);
        assertEquals(Room.HEADROOM, cache.room(0));
        assertTrue(cache.describeRefusal(0).contains("database 0"));
        assertEquals(Room.FREE, cache.room(1));
        setSize(jobs, 99);
        assertEquals(Room.FREE, cache.room(0));
    }

    @Test
    void doesNotEvictLastingKeysForALimitThatEvictsOnlyExpiringOnes() {
        configure(limit(199, WhenFull.EVICT), NONE, limit(100, WhenFull.EVICT_EXPIRING));
        setSize(cache, 200);
        assertEquals(Evictable.ALL, cache.evictable(0));
        assertTrue(cache.excessShare(0) < 0.03);
        setSize(cache, 196);
        assertEquals(Evictable.EXPIRING, cache.evictable(0));
        assertEquals(0.5, cache.excessShare(0), PRECISION);
    }

    @Test
    void refusesWhenNothingCanBeEvictedAndRecoversWithTheNextEviction() {
        configure(limit(100, WhenFull.EVICT_EXPIRING), NONE, NONE);
        setSize(cache, 106);
        cache.recordNothingToEvict(0);
        nodes.run(500);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
        nodes.run(1_000);
        assertEquals(Room.HEADROOM, cache.room(0));
        assertTrue(cache.excessShare(0) > 0, "replicas keep searching");
        cache.recordEvictions(0, 1);
        nodes.run(250);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
    }

    @Test
    void keepsWaitingWhileAnyReplicaEvicts() {
        configure(limit(100, WhenFull.EVICT_EXPIRING), NONE, NONE);
        setSize(cache, 200);
        for (int round = 0; round < 20; round++) {
            cache.recordNothingToEvict(0);
            cache.recordEvictions(0, 1);
            nodes.run(500);
            assertEquals(Room.EVICTION_BEHIND, cache.room(0));
        }
    }

    @Test
    void stopsWaitingWhenNoReplicaEvicts() {
        configure(limit(100, WhenFull.EVICT), NONE, NONE);
        setSize(cache, 101);
        nodes.run(10_000);
        assertEquals(Room.FREE, cache.room(0), "the replicas that evict may see a size just below the limit");
        setSize(cache, 106);
        nodes.run(4_000);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
        nodes.run(2_000);
        assertEquals(Room.HEADROOM, cache.room(0));
    }

    @Test
    void waitsThroughAFailoverAlthoughSomeLeadersHaveNoKeys() {
        configure(limit(100, WhenFull.EVICT), limit(100, WhenFull.EVICT_EXPIRING), NONE);
        setSize(cache, 106);
        setSize(jobs, 106);
        cache.recordNothingToEvict(0);
        jobs.recordNothingToEvict(1);
        nodes.run(4_000);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
        assertEquals(Room.EVICTION_BEHIND, jobs.room(0));
    }

    @Test
    void evictableKeysDoNotReopenADatabaseThatProtectedKeysHaveFilled() {
        configure(NONE, new SizeLimit(0, WhenFull.REFUSE), limit(100, WhenFull.EVICT));
        setSize(cache, 1);
        setSize(jobs, 101);
        assertEquals(Room.HEADROOM, jobs.room(0));
        setSize(jobs, 120);
        nodes.run(1_000);
        cache.recordEvictions(0, 1);
        nodes.run(250);
        assertEquals(Room.HEADROOM, jobs.room(0));
        setSize(jobs, 170);
        assertEquals(Room.NONE, jobs.room(0));
    }

    @Test
    void sharesTheEvictionWithWritesAfterALimitIsSetFarBelowTheSize() {
        setSize(cache, 900);
        configure(limit(100, WhenFull.EVICT), NONE, NONE);
        nodes.run(10_000);
        assertEquals(Room.FREE, cache.room(0), "nothing is evicted while the replicas count their keys");

        cache.recordEvictions(0, 600);
        setSize(cache, 690);
        nodes.run(250);
        assertEquals(Room.FREE, cache.room(0));
        setSize(cache, 710);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));

        cache.recordEvictions(0, 1_200);
        setSize(cache, 106);
        nodes.run(250);
        assertEquals(Room.EVICTION_BEHIND, cache.room(0));
    }

    @Test
    void countingFromZeroDoesNotUseUpTheHeadroom() {
        setSize(jobs, 500);
        configure(NONE, limit(100, WhenFull.REFUSE), NONE);
        for (int mebibytes : new int[] {500, 0, 50, 110, 300, 510}) {
            setSize(jobs, mebibytes);
            nodes.run(1_000);
        }
        assertEquals(Room.HEADROOM, jobs.room(0));

        setSize(jobs, 90);
        nodes.run(1_000);
        setSize(jobs, 100);
        nodes.run(1_000);
        setSize(jobs, 150);
        assertEquals(Room.NONE, jobs.room(0));
    }

    @Test
    void forgetsReportsWhenANamespaceChangesItsProtocol() {
        setSize(cache, 1);
        Limits old = TestNodes.limits(NONE, NONE, NONE);
        List<Limits.OfNamespace> namespaces = new ArrayList<>(old.namespaces());
        namespaces.set(1, new Limits.OfNamespace("cache", 7, NONE));
        nodes.configure(new Limits(namespaces, old.databases(), old.indexOf(), old.partitionOf()));
        assertNotSame(cache, nodes.of(0, "cache"));
        assertSame(jobs, nodes.of(0, "jobs"));
        assertEquals(List.of(), nodes.node(0).capacities.figures());
    }
}
