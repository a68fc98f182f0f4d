package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LinkScheduleTest {

    private static final NodeId SELF = new NodeId(0);

    private final List<NodeId> others =
            LongStream.rangeClosed(1, 11).mapToObj(NodeId::new).toList();
    private final LinkMeter meter = new LinkMeter(SELF, 1);
    private final LinkSchedule schedule = new LinkSchedule(meter, 0);
    private long nanos;

    /// Returns the number of probes. The link to the last member has the given round trip.
    private int run(int seconds, long lastLinkMicros) {
        int probes = 0;
        for (int round = 0; round < 4 * seconds; round++) {
            nanos += 250_000_000;
            for (NodeId node : schedule.nextRound(others, others.subList(0, 2))) {
                long oneWayNanos = 500 * (node.equals(others.getLast()) ? lastLinkMicros : 1_000);
                meter.onProbe(
                        node,
                        2,
                        new LinkProbe(nanos + oneWayNanos, new LinkProbe.Echo(1, nanos, 0), List.of()),
                        nanos + 2 * oneWayNanos);
                probes++;
            }
        }
        return probes;
    }

    @Test
    void probesFewLinksUntilAnIdleOneBecomesSlower() {
        meter.setMembers(others);
        run(15, 1_000);
        assertEquals(10 * (2 * 4 + 1), run(10, 1_000));

        run(16, 40_000);

        assertEquals(40_000, meter.times(nanos).roundTripMicros(SELF, others.getLast()));
        assertEquals(10 * (2 * 4 + 1), run(10, 40_000));
    }
}
