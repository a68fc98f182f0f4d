package io.murmur.server.redis.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.Samples;
import io.murmur.cluster.load.Tally;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Activity;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.fixture.MutableView;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CommandSamplerTest {

    private static final long SECOND = 1_000_000_000L;
    private static final NodeId NODE = new NodeId(1);
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(TestNamespace.active("carts", 2, 2)));

    private final CommandTable commands = KnownCommands.TABLE;
    private final CommandSampler sampler = new CommandSampler(
            NAMESPACES,
            new SlowLog(
                    () -> SECOND,
                    InstantSource.system(),
                    new ShownClusterCache(new MutableView(0, List.of(0), new Partitions(4)), ServerMode.CLUSTER)),
            0);

    /// Finishes a command, and returns whether it was sampled.
    private boolean finish(long nowNanos, long networkSeconds, String... words) {
        int weight = sampler.drawSampleWeight(nowNanos);
        if (weight > 0) {
            List<Span> path = List.of(
                    new Span(Stage.LINK, NODE, networkSeconds * SECOND), new Span(Stage.REPLICA_QUEUE, NODE, SECOND));
            sampler.add(
                    Objects.requireNonNull(commands.find(words[0])),
                    Request.of(words),
                    0,
                    words[0].equals("EXEC"),
                    new LatencyBreakdown(path, List.of()),
                    weight);
        }
        return weight > 0;
    }

    @Test
    void samplesOnlyWhileSamplesAreBeingRead() {
        assertFalse(finish(SECOND, 1, "GET", "a"));
        assertEquals(Activity.NONE, sampler.readActivity(2 * SECOND));
        assertTrue(finish(3 * SECOND, 1, "GET", "a"));
        assertFalse(finish(12 * SECOND, 1, "GET", "a"));

        assertEquals(Activity.NONE, sampler.readActivity(60 * SECOND), "the old sample is not shown as a recent one");
    }

    @Test
    void keepsTheMedianOfTheNewestCommandsForHalfAMinute() {
        sampler.readActivity(0);
        finish(SECOND, 1, "GET", "carts:1");
        finish(SECOND, 90, "GET", "carts:2");
        finish(SECOND, 4, "GET", "carts:3");
        finish(SECOND, 7, "EXEC");
        for (int command = 0; command < 500; command++) {
            finish(SECOND, command < 300 ? 9 : 2, "SET", "other", "value");
        }
        List<Activity.Median> expected =
                List.of(new Activity.Median("carts", false, 5, 3), new Activity.Median("default", true, 3, 200));

        assertEquals(expected, sampler.readActivity(2 * SECOND).medians());
        assertEquals(expected, sampler.readActivity(30 * SECOND).medians());
        assertEquals(List.of(), sampler.readActivity(31 * SECOND).medians());
    }

    @Test
    void countsFewCommandsExactly() {
        sampler.readActivity(0);
        finish(SECOND, 1, "SET", "carts:1", "tea");
        finish(SECOND, 3, "EVAL", "return 1", "1", "carts:1");
        finish(SECOND, 5, "GET", "other");
        finish(SECOND, 7, "EXEC");

        Activity activity = sampler.readActivity(2 * SECOND);

        assertEquals(
                List.of(
                        new Activity.Load("carts", true, 1, 0, new Activity.Delay(2, 0, 1), 4),
                        new Activity.Load("default", false, 0.5, 0, new Activity.Delay(5, 0, 1), 6),
                        new Activity.Load(null, true, 0.5, 0.5, new Activity.Delay(7, 0, 1), 8)),
                activity.loads());
        assertEquals(
                List.of(
                        new Activity.HotKey(Key.of("carts:1"), "carts", 0, 1),
                        new Activity.HotKey(Key.of("other"), "default", 0.5, 0)),
                activity.hotKeys());
        assertEquals(activity, sampler.readActivity(3 * SECOND), "a second viewer does not shorten the period");

        Samples samples = sampler.readSamples(3 * SECOND);
        var buckets = new TreeMap<>(
                Map.of(DelayScale.FINE.bucketOf(2 * SECOND), 1L, DelayScale.FINE.bucketOf(4 * SECOND), 1L));
        assertEquals(2_000, samples.millis());
        assertEquals(
                new Samples.Row("carts", true, new Tally(buckets, 0, new Tally.Parts(2, 4_000_000, 0, 2_000_000))),
                samples.rows().getFirst());
        assertEquals(1, samples.rows().getLast().tally().errors());
    }

    @Test
    void distinguishesLongKeysWithSamePrefix() {
        sampler.readActivity(0);
        finish(SECOND, 1, "WATCH", "carts:" + "x".repeat(1_000) + 1);
        finish(SECOND, 1, "GET", "carts:" + "x".repeat(1_000) + 2);

        Activity activity = sampler.readActivity(2 * SECOND);

        assertEquals(
                List.of(new Activity.Load("carts", false, 1, 0, new Activity.Delay(1, 0, 1), 2)), activity.loads());
        assertEquals(List.of(), activity.hotKeys());
    }

    /// The bounds are more than six standard deviations wide.
    @Test
    void estimatesAHighLoadFromFewSamples() {
        sampler.readActivity(0);
        for (int period = 1; period <= 2; period++) {
            int sampled = 0;
            for (int i = 0; i < 400_000; i++) {
                sampled += finish(2L * period * SECOND, 1, "GET", i % 2 == 0 ? "hot" : "key" + i) ? 1 : 0;
            }
            Activity activity = sampler.readActivity(2L * period * SECOND);

            assertTrue(sampled < (period == 1 ? 20_000 : 1_500), sampled + " samples");
            assertEquals(200_000, activity.loads().getFirst().perSecond(), 50_000);
            assertEquals(
                    List.of(Key.of("hot")),
                    activity.hotKeys().stream().map(Activity.HotKey::key).toList());
        }
    }
}
