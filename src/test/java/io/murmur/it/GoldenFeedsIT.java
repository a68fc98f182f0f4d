package io.murmur.it;

import static io.murmur.it.GoldenNodes.GOLDEN;
import static io.murmur.it.GoldenNodes.PATIENT;
import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.data.Change;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Opens the data directories of two linked regions, which release 0.7.0 left behind when it was killed during a cut.
/// East has change feeds, and writes that are only in its logs. `golden/volume/feeds.sh` has their history.
///
/// The nodes' clocks start an hour after that time, because feeds are trimmed by age. The stored addresses of the
/// link have names that the nodes cannot resolve.
@Execution(ExecutionMode.CONCURRENT)
@Order(3)
final class GoldenFeedsIT {

    private static final Instant START = Instant.parse("2026-06-01T13:00:00Z");
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// The number of clients whose transactions were interrupted by the kill.
    private static final int PAIRS = 12;

    private record Region(SingleNode node, int port) {}

    @TempDir
    private Path folder;

    @Test
    void feedsGroupsAndLinkContinueWhereTheReleaseWasKilled() throws Exception {
        try (GoldenNodes nodes = withShiftedClock()) {
            Region east = start(nodes, "n0");
            nodes.awaitReady("n0", east.node(), LIMIT);
            Dialogue.assertMatches(GOLDEN.resolve("6-feeds.txt"), List.of(east.port()));
            assertNextEntryFollowsLastPosition(east.port(), "default", "next");
            assertNextEntryFollowsLastPosition(east.port(), "spread", "spread:next");
            assertFeedHasOutcomeOfOpenTransactions(east.port());
            List<LinkStatus> links = Objects.requireNonNull(east.node().status().links());
            assertEquals(
                    List.of("west down"),
                    links.stream().map(link -> link.name() + " " + link.state()).toList());
        }
    }

    /// Both regions have leaderless keys, so they would refuse a link that they did not remember.
    @Test
    @Full
    void regionsExchangeWritesOfTheirCut() throws Exception {
        try (GoldenNodes nodes = withShiftedClock()) {
            Region east = start(nodes, "n0");
            Region west = start(nodes, "n1");
            nodes.awaitReady("n0", east.node(), LIMIT);
            nodes.awaitReady("n1", west.node(), LIMIT);
            changeAddress(nodes, east, "west", west);
            changeAddress(nodes, west, "east", east);
            await("the regions agree", LIMIT, east.node()::findsReplicasEqual);
            Dialogue.assertMatches(GOLDEN.resolve("6-feeds-linked.txt"), List.of(east.port()));
            Dialogue.assertMatches(GOLDEN.resolve("6-feeds-linked.txt"), List.of(west.port()));
        }
    }

    /// The last recorded moment is after the end of the release's target. It can be restored only if the follower
    /// continues at that end. A new backup would leave a gap.
    @Test
    @Full
    void followerContinuesTargetOfTheRelease() throws Exception {
        try (GoldenNodes nodes = withShiftedClock()) {
            Region east = start(nodes, "n0");
            SingleNode other = SingleNode.on(folder.resolve("other"));
            int port = Ports.free(1).getFirst();
            nodes.start(
                    "other",
                    ReleasedFeedTarget.NAMESPACES + other.configuration() + PATIENT
                            + "murmur { cluster.partitions = 8, ports.single = " + port + " }");
            nodes.awaitReady("n0", east.node(), LIMIT);
            nodes.awaitReady("other", other, LIMIT);
            assertFeedHasOutcomeOfOpenTransactions(east.port());
            String transaction = "MSET a new b new c new";
            assertEquals("OK\n", Dialogue.ask(east.port(), transaction));
            long millis = timeOf(east);
            await("the moment has passed", () -> timeOf(east) > millis + 100);
            assertEquals("1\n", Dialogue.ask(east.port(), "DEL a"));

            ReleasedFeedTarget target = new ReleasedFeedTarget(nodes, folder.resolve("target"));
            target.follow(east.node());
            target.assertOffersItsMoments();
            for (long recorded : ReleasedFeedTarget.recordedMoments()) {
                target.assertRestoresMoment(recorded, other, port);
            }
            target.restore("--at=" + (millis + 50), other);
            assertEquals("new\nnew\nnew\n", Dialogue.ask(port, "MGET a b c"));
            assertEquals("6\n7\n8\n", Dialogue.ask(port, "LRANGE spread:history 0 -1"));
            for (int pair = 0; pair < PAIRS; pair++) {
                String read = "GET busy:right-" + pair;
                assertEquals(Dialogue.ask(east.port(), read), Dialogue.ask(port, read));
            }
        }
    }

    /// Checks that a reader and a consumer group that have reached the end of the release's feed get a new change.
    private static void assertNextEntryFollowsLastPosition(int port, String namespace, String key) throws IOException {
        Map<String, String> ends = new HashMap<>();
        for (String stream : Dialogue.ask(port, "KV.CHANGES " + namespace)
                .lines()
                .filter(line -> line.contains("__changes__"))
                .toList()) {
            ends.put(stream, line(0, Dialogue.ask(port, "XREVRANGE " + stream + " + - COUNT 1")));
            Dialogue.ask(port, "XREADGROUP GROUP indexers eve COUNT 100000 STREAMS " + stream + " >");
        }
        assertEquals("OK\n", Dialogue.ask(port, "SET " + key + " later"));
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, String> end : ends.entrySet()) {
            String read = Dialogue.ask(port, "XREAD STREAMS " + end.getKey() + " " + end.getValue());
            assertEquals(read, Dialogue.ask(port, "XREADGROUP GROUP indexers eve STREAMS " + end.getKey() + " >"));
            all.append(read);
        }
        assertEquals(1, all.toString().lines().filter("effect"::equals).count(), all::toString);
        assertTrue(all.toString().contains("SET\n1\n" + key + "\n2\nlater\n"), all::toString);
    }

    /// Checks that each interrupted transaction is whole or absent, in the keys and in the feed alike.
    private static void assertFeedHasOutcomeOfOpenTransactions(int port) throws InterruptedException {
        Map<String, String> stored = new HashMap<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            String left = valueOf(port, "busy:left-" + pair);
            assertEquals(left, valueOf(port, "busy:right-" + pair));
            if (!left.isEmpty()) {
                stored.put("busy:left-" + pair, left);
                stored.put("busy:right-" + pair, left);
            }
        }
        assertFalse(stored.isEmpty());
        Map<String, String> changed = new HashMap<>();
        for (Change change : changesOf(port, "busy")) {
            if (change.cause().equals("write")) {
                changed.put(change.keyText(), new String(change.effect().get(2), StandardCharsets.UTF_8));
            }
        }
        assertEquals(stored, changed);
    }

    private static List<Change> changesOf(int port, String namespace) throws InterruptedException {
        List<Change> all = new ArrayList<>();
        try (MurmurClient client = MurmurClient.connect("redis://127.0.0.1:" + port)) {
            ChangeFeed feed = client.changes(namespace, ChangeFeed.OLDEST);
            boolean hasMore = true;
            while (hasMore) {
                hasMore = all.addAll(feed.poll(Duration.ZERO));
            }
        }
        return all;
    }

    /// Reads a key once the recovery of its transaction has unlocked it.
    private static String valueOf(int port, String key) {
        return awaitValue(key, () -> line(0, Dialogue.ask(port, "GET " + key)), value -> value.matches("\\d*"));
    }

    private static long timeOf(Region region) throws IOException {
        String time = Dialogue.ask(region.port(), "TIME");
        return Long.parseLong(line(0, time)) * 1000 + Long.parseLong(line(1, time)) / 1000;
    }

    private static String line(int index, String reply) {
        return reply.lines().toList().get(index);
    }

    private static void changeAddress(GoldenNodes nodes, Region region, String link, Region other) throws IOException {
        String address = region.node().addressOption();
        nodes.run("plan", "link", link, "redis://127.0.0.1:" + other.port(), address);
        nodes.run("plan", "commit", address);
    }

    private GoldenNodes withShiftedClock() throws IOException {
        assumeTrue(ShiftedClock.isPossible(), "libfaketime is not installed");
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        Map<String, String> variables = new HashMap<>(ShiftedClock.startingAt(START));
        variables.put(
                "MURMUR_JVM_OPTS", MurmurFleet.SHORT_LIVED.get("MURMUR_JVM_OPTS") + " -Djdk.net.hosts.file=" + hosts);
        return new GoldenNodes(folder, variables);
    }

    private Region start(GoldenNodes nodes, String name) throws Exception {
        SingleNode node =
                SingleNode.on(GoldenNodes.unpack("6-feeds", name, folder).resolve(name));
        int port = Ports.free(1).getFirst();
        String own = """
            murmur { node.name = %s, ports.single = %d, cluster.nodes = ["%1$s=127.0.0.1:%3$d"] }
            """.formatted(name, port, node.ports().getLast());
        nodes.start(name, Files.readString(GOLDEN.resolve("feeds.conf")) + node.configuration() + PATIENT + own);
        return new Region(node, port);
    }
}
