package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Measures in simulated time how soon and how often a write crosses a link without faults.
final class LinkCostsSimulationTest {

    private static final long ROUND_TRIP_MILLIS = 60;
    private static final int PARTITIONS = 32;

    private final World world = new World(1);
    private final List<SimRegion> regions = new ArrayList<>();
    private final List<SimWan> wans = new ArrayList<>();
    private final List<Long> lagsMillis = new ArrayList<>();
    private int written;

    private void start(int count, boolean isPassive, long bytesPerSecond) {
        var shape = new ScriptedCluster.Shape(isPassive, ConflictRule.SIBLINGS, false, false, false);
        for (int index = 0; index < count; index++) {
            List<SimRegion> older = List.copyOf(regions);
            var added = new SimRegion(world, regions, shape, PARTITIONS, false, Safeguards.ALL);
            wans.add(new SimWan(world, ROUND_TRIP_MILLIS / 2, bytesPerSecond));
            added.use(wans.getLast());
            pass(ScriptedCluster.DETECTION_MILLIS);
            older.forEach(region -> region.link(added));
            older.forEach(added::link);
            await(() -> regions.stream().allMatch(SimRegion::isSettled));
        }
        pass(4_000);
    }

    private void pass(long millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    /// Returns the milliseconds until the condition holds.
    private long await(BooleanSupplier condition) {
        long millis = 0;
        for (; !condition.getAsBoolean(); millis += 10) {
            assertTrue(millis < 120_000, "the regions make no progress");
            pass(10);
        }
        return millis;
    }

    /// Sets a new key, and records for each other region how long the value takes to reach it.
    private void write(SimRegion region, int bytes) {
        Key key = Key.of("key" + written++);
        var id = new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + written);
        var set = new Mutation.Set(Value.of("v".repeat(bytes)), 0);
        region.cluster()
                .submit(
                        written % ScriptedCluster.REPLICAS,
                        new ClientOperation.Put(key, set, null, id, AttemptCount.ONLY, 0),
                        _ -> regions.stream()
                                .filter(other -> !other.equals(region))
                                .forEach(other -> watch(key, other, 0)));
    }

    private void watch(Key key, SimRegion region, long millis) {
        if (region.cluster().nodes().stream()
                .anyMatch(node -> node.disk().object(key).isAlive())) {
            lagsMillis.add(millis);
        } else {
            long step = 1 + millis / 100;
            world.after(step * World.MILLI, () -> watch(key, region, millis + step));
        }
    }

    private long objectsSent() {
        return wans.stream().mapToLong(SimWan::objects).sum();
    }

    /// Each partition gets four writes a second, as under the load of `load-tests/run links`. All regions write, so
    /// a region could send a write back, or pass it on to one that has it. A passive write first has to reach its
    /// gateway.
    @ParameterizedTest
    @CsvSource({"2, false, 0.7", "3, false, 0.7", "2, true, 0.8"})
    void writeCrossesOnceAndAtOnce(int count, boolean isPassive, double roundTripsMax) {
        start(count, isPassive, 1L << 30);
        SplittableRandom random = world.stream();
        while (written < 250) {
            write(regions.get(random.nextInt(count)), 10);
            pass(1_000 / (4 * PARTITIONS));
        }
        int copies = written * (count - 1);
        await(() -> lagsMillis.size() == copies);

        long median = lagsMillis.stream().sorted().toList().get(copies / 2);
        assertTrue(median <= roundTripsMax * ROUND_TRIP_MILLIS, "the median lag is " + median + " ms");
        assertTrue(objectsSent() <= 1.05 * copies, objectsSent() + " objects have crossed for " + copies);
    }

    /// The backlog takes several times as long as the timeout of a request, and so does a single large value.
    @ParameterizedTest
    @CsvSource({"125000, 20000, 60", "25000, 200000, 2"})
    void backlogCrossesSlowLinkOnce(long bytesPerSecond, int bytes, int values) {
        start(2, false, bytesPerSecond);
        SimRegion east = regions.getFirst();
        SimRegion west = regions.getLast();
        east.cutTo(west);
        west.cutTo(east);
        pass(1_500);
        while (written < values) {
            write(east, bytes);
            pass(10);
        }
        assertTrue(behindMillis(east, west) >= 10L * (values - 1));
        regions.forEach(SimRegion::heal);

        long millis = await(() -> behindMillis(east, west) == 0);
        pass(millis / 50 + 10);
        assertEquals(values, lagsMillis.size(), "no lag is reported, so all values must have arrived");
        assertEquals(values, objectsSent());
        double share = 1e3 * values * bytes / millis / bytesPerSecond;
        assertTrue(share >= 0.85, "new values take a share of " + share);
    }

    private static long behindMillis(SimRegion from, SimRegion to) {
        return from.cluster().nodes().stream()
                .mapToLong(node -> node.behindMillis(to.id()))
                .max()
                .orElseThrow();
    }
}
