package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Runs the meters of a cluster in virtual time. Their monotonic clocks have different origins, and their probes are
/// sent at different moments.
class LinkMeterTest {

    private static final int CUT = -1;
    private static final long BOOT = 7;

    private final World world = new World(0);
    private final List<LinkMeter> meters = new ArrayList<>();
    /// The round trip of each link in milliseconds, or [#CUT].
    private IntBinaryOperator millis = (a, b) -> 10 * (a + b);

    private static NodeId id(int node) {
        return new NodeId(node - 1L);
    }

    private static List<NodeId> ids(int count) {
        return IntStream.range(0, count).mapToObj(LinkMeterTest::id).toList();
    }

    private long clockOf(int node) {
        return world.nanos() + node * (Long.MAX_VALUE / 3);
    }

    private void start(int count) {
        for (int node = 0; node < count; node++) {
            int sender = node;
            meters.add(new LinkMeter(id(node), BOOT));
            meters.getLast().setMembers(ids(count));
            world.after(node * 37L % LinkMeter.INTERVAL_MILLIS * World.MILLI, () -> probeRegularly(sender));
        }
    }

    private void probeRegularly(int from) {
        IntStream.range(0, meters.size())
                .filter(to -> to != from && millis.applyAsInt(from, to) != CUT)
                .forEach(to -> probe(from, to));
        world.after(LinkMeter.INTERVAL_MILLIS * World.MILLI, () -> probeRegularly(from));
    }

    private void probe(int from, int to) {
        LinkProbe probe = encodedAndDecoded(meters.get(from).nextProbe(id(to), clockOf(from)));
        world.after(
                millis.applyAsInt(from, to) * World.MILLI / 2,
                () -> meters.get(to).onProbe(id(from), BOOT, probe, clockOf(to)));
    }

    private static LinkProbe encodedAndDecoded(LinkProbe probe) {
        BytesWriter out = new BytesWriter(64);
        probe.writeTo(out);
        return LinkProbe.readFrom(new BytesReader(out.toByteArray()));
    }

    private void passSeconds(int seconds) {
        world.runUntil(world.nanos() + seconds * 1_000L * World.MILLI);
    }

    private LinkTimes timesAt(int node) {
        return meters.get(node).times(clockOf(node));
    }

    private void assertAllKnowTrueTimes() {
        LinkTimes.Builder expected = LinkTimes.builder();
        for (int a = 0; a < meters.size(); a++) {
            for (int b = 0; b < a; b++) {
                expected.put(id(a), id(b), millis.applyAsInt(a, b) * 1_000L);
            }
        }
        for (int node = 0; node < meters.size(); node++) {
            assertEquals(expected.build(), timesAt(node));
        }
    }

    @Test
    void everyNodeKnowsAllPairsAfterTwoSeconds() {
        start(5);
        assertFalse(timesAt(0).isKnown(id(0), id(1)));
        passSeconds(2);
        assertAllKnowTrueTimes();
    }

    @Test
    void reusesTheTimesUntilOneChanges() {
        start(3);
        passSeconds(3);
        LinkTimes before = timesAt(0);
        passSeconds(2);
        assertSame(before, timesAt(0));
        millis = (_, _) -> 2;
        passSeconds(2);
        assertAllKnowTrueTimes();
    }

    @Test
    void rebuildsTheTimesWhenOneBecomesOutdatedOrCurrent() {
        LinkMeter meter = new LinkMeter(id(0), BOOT);
        meter.setMembers(ids(3));
        long second = 1_000 * World.MILLI;
        LinkProbe fast = new LinkProbe(0, LinkProbe.Echo.NONE, List.of(new LinkProbe.Time(id(2), 100)));
        LinkProbe slow = new LinkProbe(0, LinkProbe.Echo.NONE, List.of(new LinkProbe.Time(id(1), 900)));
        meter.onProbe(id(1), BOOT, fast, 0);
        meter.onProbe(id(2), BOOT, slow, 8 * second);

        assertEquals(100, meter.times(9 * second).roundTripMicros(id(1), id(2)));
        assertEquals(900, meter.times(11 * second).roundTripMicros(id(1), id(2)));
        meter.onProbe(id(1), BOOT, fast, 12 * second);
        assertEquals(100, meter.times(12 * second).roundTripMicros(id(1), id(2)));
    }

    @Test
    void followsLinksLongerThanTheIntervalUpAndDown() {
        start(3);
        passSeconds(3);
        millis = (_, _) -> 300;
        passSeconds(10);
        assertAllKnowTrueTimes();
        millis = (_, _) -> 2;
        passSeconds(2);
        assertAllKnowTrueTimes();
    }

    @Test
    void spreadsTheTimesOfALargeClusterOverSeveralProbes() {
        millis = (a, b) -> a + b;
        start(2 * LinkProbe.TIMES_MAX + 5);
        passSeconds(3);
        assertAllKnowTrueTimes();
    }

    @Test
    void keepsTimesOfADeadNodeUntilItLeaves() {
        start(3);
        passSeconds(3);
        LinkTimes before = timesAt(0);
        millis = (a, b) -> a == 2 || b == 2 ? CUT : 10;
        passSeconds(600);
        assertEquals(before, timesAt(0));

        meters.getFirst().setMembers(ids(2));
        passSeconds(1);
        assertEquals(LinkTimes.builder().put(id(0), id(1), 10_000).build(), timesAt(0));
    }

    /// Node 0 no longer hears node 2, whose last report has the old time of its link to node 1.
    @Test
    void outdatedReportYieldsToCurrentOne() {
        start(3);
        passSeconds(3);
        millis = (a, b) -> a + b == 2 ? CUT : 90;
        passSeconds(11);
        assertEquals(90_000, timesAt(0).roundTripMicros(id(2), id(1)));
    }

    @Test
    void ignoresEchoesForAnotherProcessAndImpossibleOnes() {
        LinkMeter meter = new LinkMeter(id(0), BOOT);
        meter.setMembers(ids(2));
        for (int i = 0; i < LinkEstimate.SAMPLES_MIN; i++) {
            meter.onProbe(id(1), 9, new LinkProbe(0, new LinkProbe.Echo(BOOT + 1, 0, 0), List.of()), World.MILLI);
            meter.onProbe(id(1), 9, new LinkProbe(0, new LinkProbe.Echo(BOOT, 0, 5_000), List.of()), World.MILLI);
        }
        assertEquals(LinkTimes.NONE, meter.times(World.MILLI));
    }

    @Test
    void ignoresStrangersAndLinksOfANodeToItself() {
        LinkMeter meter = new LinkMeter(id(0), BOOT);
        meter.setMembers(ids(2));
        var times = List.of(new LinkProbe.Time(id(1), 5), new LinkProbe.Time(id(8), 5));
        meter.onProbe(id(1), 9, new LinkProbe(0, LinkProbe.Echo.NONE, times), 0);
        meter.onProbe(id(8), 9, new LinkProbe(0, LinkProbe.Echo.NONE, times), 0);
        assertEquals(LinkTimes.NONE, meter.times(0));
    }

    @Test
    void refusesProbeWithTooManyTimes() {
        var times = Collections.nCopies(LinkProbe.TIMES_MAX + 1, new LinkProbe.Time(id(1), 5));
        assertThrows(MalformedBytes.class, () -> encodedAndDecoded(new LinkProbe(0, LinkProbe.Echo.NONE, times)));
    }

    @Test
    void nodeIsAtNoDistanceFromItself() {
        assertTrue(LinkTimes.NONE.isKnown(id(0), id(0)));
        assertEquals(0, LinkTimes.NONE.roundTripMicros(id(0), id(0)));
    }
}
