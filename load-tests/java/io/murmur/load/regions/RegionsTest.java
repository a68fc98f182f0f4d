package io.murmur.load.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.Network;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Tests how the benchmarks across regions judge and summarise their measurements.
final class RegionsTest {

    private static final long MILLI = 1_000_000;

    /// Returns the misses of a lab result for `usa` in which only the cells of Oregon vary.
    private static String missesOf(String protocol, String oregonWrites, String oregonReads) throws Exception {
        String near = "{\"writes\": {\"medianMillis\": 12}, \"reads\": {\"medianMillis\": 12}}";
        LatencyTable table = new LatencyTable(Network.requireProfile("usa"));
        table.addLabResult(new JsonMapper().readTree("""
            {"protocols": [{"protocol": "%s", "locations": [%s, %s,
                {"writes": {"medianMillis": %s}, "reads": {"medianMillis": %s}}]}]}
            """.formatted(protocol, near, near, oregonWrites, oregonReads)));
        return String.join("; ", table.misses()).replace("usa, `" + protocol + "` ", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        raft        | 61.0            | 49    | ''
        raft        | 61.5            | 49    | write from Oregon: 61.5 ms is above the limit of 61.3 ms
        paxos       | 50              | 98    | read from Oregon: 98.0 ms is above the limit of 61.3 ms
        two-phase   | 98              | 98    | write from Oregon: 98.0 ms is above the limit of 61.3 ms
        three-phase | 117             | 117   | ''
        raft        | 50, "failed": 2 | 50    | write from Oregon: 2 commands failed
        raft        | 50              | null  | read from Oregon: no command was answered
        active      | 50              | 3     | read from Oregon: 3.0 ms is below the lower bound
        """)
    void judgesEachMedianAgainstItsTarget(String protocol, String writes, String reads, String misses)
            throws Exception {
        assertEquals(misses, missesOf(protocol, writes, reads));
    }

    @Test
    void requiresLocalSessionReadsToNeedNoRoundTrip() throws Exception {
        String reads = Stream.of("session", "session-after-write")
                .flatMap(kind -> Stream.of(1, 5, 6)
                        .map(millis -> "{\"kind\": \"" + kind + "\", \"medianMillis\": " + millis + "}"))
                .collect(Collectors.joining(", "));
        LatencyTable table = new LatencyTable(Network.requireProfile("usa"));
        table.addLabResult(new JsonMapper().readTree("{\"localReads\": [" + reads + "]}"));
        assertEquals(
                List.of("usa, `raft` local read: session from Oregon: 6.0 ms is above the limit of 5.0 ms"),
                table.misses());
    }

    @Test
    void countsTheWholeOfAWaitThatOverlapsAPeriod() {
        List<SiteClient.Wait> waits = List.of(
                new SiteClient.Wait(0, 90 * MILLI),
                new SiteClient.Wait(50 * MILLI, 150 * MILLI),
                new SiteClient.Wait(150 * MILLI, 170 * MILLI),
                new SiteClient.Wait(190 * MILLI, 220 * MILLI));
        Period period = new Period(100 * MILLI, 200 * MILLI);
        assertEquals("30 / 100", period.describe(waits, false));
        assertEquals("30 / 50", period.describe(waits, true));
    }

    @Test
    void identifiesAnEtcdMemberByItsAdvertisedUrl() {
        List<Integer> ports = List.of(1234, 12345);
        assertEquals(1, EtcdPeerProxy.senderOf("GET / HTTP/1.1\r\nX-Peerurls: http://127.0.0.1:12345\r\n\r\n", ports));
        assertEquals(
                EtcdPeerProxy.UNKNOWN, EtcdPeerProxy.senderOf("GET / HTTP/1.1\r\nHost: 127.0.0.1:1234\r\n\r\n", ports));
    }
}
