package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.capacity.Room;
import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.server.http.status.ClusterHealth;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.http.status.StatusJson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the sizes in `/status`, and the warnings that the dashboard derives from them.
final class SizesTest {

    private static final long MIB = 1 << 20;
    private static final String ADVICE =
            "; delete keys, or raise the limit: run murmur plan %s size-max=SIZE, and then murmur plan commit";

    private final FakeNodeView view = new FakeNodeView(0);
    private final FakeCapacities capacities = new FakeCapacities();

    private ClusterHealth health() {
        view.have(Sizes.of(SizeSummary.of(FakeCapacities.EXAMPLE_SETTINGS, capacities), 0));
        return HealthReport.of(view, view.status());
    }

    private void fill(String namespace, int database, long bytes, Room room) {
        capacities.set(namespace, database, new Usage(1, bytes), Counters.NONE, room);
    }

    @Test
    void cacheAtItsLimitIsHealthy() {
        fill("cache", 0, 106 * MIB, Room.EVICTION_BEHIND);
        fill("default", 3, 51 * MIB, Room.FREE);
        assertEquals("healthy", health().level());
    }

    @Test
    void warnsBeforeALimitRefuses() {
        fill("jobs", 0, 8 * MIB - 1, Room.FREE);
        assertEquals(List.of(), health().warnings());
        fill("jobs", 1, 1, Room.FREE);
        assertEquals(
                List.of("namespace jobs will soon refuse writes: it has 8.0 MiB of 10.0 MiB"
                        + ADVICE.formatted("namespace jobs")),
                health().warnings());
    }

    @Test
    void warnsOfACacheThatHasNothingToEvict() {
        fill("cache", 0, 100 * MIB, Room.HEADROOM);
        assertEquals(
                List.of("namespace cache is full and refuses writes: it has 100 MiB of 100 MiB, and no key may be"
                        + " evicted" + ADVICE.formatted("namespace cache")),
                health().warnings());
    }

    @Test
    void warnsOfAnEvictingDatabaseThatARefusingNamespaceFills() {
        fill("uploads", 3, 45 * MIB, Room.FREE);
        assertEquals(
                List.of("database 3 will soon refuse writes: it has 45.0 MiB of 50.0 MiB, mostly in keys that it may"
                        + " not evict" + ADVICE.formatted("database 3")),
                health().warnings());
    }

    @Test
    void blamesOnlyTheLimitThatIsReached() {
        fill("uploads", 3, 50 * MIB, Room.NONE);
        assertEquals(
                List.of("database 3 is full and refuses writes: it has 50.0 MiB of 50.0 MiB, and no key may be evicted"
                        + ADVICE.formatted("database 3")),
                health().warnings());
    }

    @Test
    void jsonHasTheSizesUnlessTheNodeReportsNone() throws IOException {
        assertNull(StatusJson.read(StatusJson.write(view.status())).sizes());
        Sizes sizes = Sizes.of(FakeCapacities.exampleSummary(), 12);
        view.have(sizes);
        assertEquals(sizes, StatusJson.read(StatusJson.write(view.status())).sizes());
    }
}
