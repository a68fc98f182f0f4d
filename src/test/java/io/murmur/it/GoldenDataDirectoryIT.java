package io.murmur.it;

import static io.murmur.it.GoldenNodes.GOLDEN;
import static io.murmur.it.GoldenNodes.PATIENT;
import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.Ports;
import io.murmur.storage.DataDirectories;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens data directories that earlier versions left behind when they were killed. The current version must open them
/// and give the same replies as those versions.
///
/// The directories were created with `src/test/resources/golden/volume/make` and are never regenerated.
/// [GoldenFeedsIT] opens those with change feeds and links.
@Execution(ExecutionMode.CONCURRENT)
@Order(3)
final class GoldenDataDirectoryIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// The directories whose leaderless replicas differ. Reads with R = 1 must wait until they are repaired.
    private static final Set<String> DIVERGED = Set.of("4-limits", "5-expiry");

    /// The feature levels of the directories that may be at the current level already.
    private static final Map<String, Integer> LEVELS = Map.of("5-expiry", 18);

    /// The key prefixes of the leaderless collections that a test grows after it has compared the replies.
    private static final Map<String, String> COLLECTIONS =
            Map.of("1-types", "", "1-users", "", "3-all", "passive:", "4-limits", "active:merged-");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"1", "1-types", "1-users"})
    void repliesMatchVersionThatWroteTheData(String name) throws Exception {
        Path dataDirectory = unpack(name);
        SingleNode node = SingleNode.on(dataDirectory);
        try (GoldenNodes nodes = new GoldenNodes(folder, Map.of())) {
            int plainPort = Ports.free(1).getFirst();
            nodes.start(
                    "node",
                    Files.readString(GOLDEN.resolve("node.conf")) + node.configuration() + "murmur.ports.single = "
                            + plainPort);
            nodes.awaitReady("node", node, Duration.ofMinutes(1));
            Dialogue.assertMatches(GOLDEN.resolve(name + ".txt"), List.of(node.redisPort()));
            switchDatabasesOn(node, plainPort);
            growCollections(name, plainPort);
            nodes.assertProcessesStopCleanly();
        }
    }

    /// The default tier opens the same contents of the same release in a cluster.
    @Test
    @Full
    void raftNodeRepliesMatchVersionThatWroteTheData() throws Exception {
        assertClusterDialogue("2-raft", "raft.conf", Map.of(), List.of(unpack("2-raft")));
    }

    /// The third node was killed before the others, so it has to catch up from their logs.
    @Test
    void raftClusterRepliesMatchVersionThatWroteTheData() throws Exception {
        Path all = unpack("2-raft-cluster");
        assertClusterDialogue(
                "2-raft-cluster",
                "raft.conf",
                Map.of(),
                List.of(all.resolve("n0"), all.resolve("n1"), all.resolve("n2")));
    }

    /// Release 520e5395 was killed with four blocked two-phase transactions. The test sets the clocks to shortly
    /// after that time, because the stored replies of `KV.ONCE` expire.
    @Test
    void repliesOfAllProtocolsMatchVersionThatWroteTheData() throws Exception {
        assumeTrue(ShiftedClock.isPossible(), "libfaketime is not installed");
        Path all = unpack("3-all");
        assertClusterDialogue(
                "3-all",
                "all.conf",
                ShiftedClock.startingAt(Instant.parse("2026-01-01T00:10:00Z")),
                List.of(all.resolve("n0"), all.resolve("n1"), all.resolve("n2")));
    }

    /// Release d527b2a6 was killed while n0 and the other two nodes had different changes of the same collections.
    @Test
    void functionsLimitsAndMergedCollectionsMatchVersionThatWroteTheData() throws Exception {
        Path all = unpack("4-limits");
        assertClusterDialogue(
                "4-limits", "limits.conf", Map.of(), List.of(all.resolve("n0"), all.resolve("n1"), all.resolve("n2")));
    }

    /// Release 0.6.0 was killed while its two nodes had different expiry times for the same keys. The key names say
    /// which history of `expiry.sh` a key has.
    @Test
    void expiryTimesOfAllTypesMatchVersionThatWroteTheData() throws Exception {
        Path all = unpack("5-expiry");
        assertClusterDialogue("5-expiry", "expiry.conf", Map.of(), List.of(all.resolve("n0"), all.resolve("n1")));
    }

    /// Restores one backup after another into a node that has the namespaces of all of them.
    @Test
    void restoresBackupsOfAllReleases() throws Exception {
        SingleNode node = SingleNode.on(folder.resolve("data"));
        int port = Ports.free(1).getFirst();
        StringBuilder configuration = new StringBuilder();
        for (String settings : List.of("all.conf", "limits.conf", "expiry.conf")) {
            configuration.append(Files.readString(GOLDEN.resolve(settings)));
        }
        configuration.append(ReleasedFeedTarget.NAMESPACES);
        configuration.append(node.configuration() + "murmur.ports.single = " + port);
        try (GoldenNodes nodes = new GoldenNodes(folder, Map.of())) {
            nodes.start("node", configuration.toString());
            nodes.awaitReady("node", node, Duration.ofMinutes(1));
            String key = "--key-file=" + GOLDEN.resolveSibling("online-backup/key.txt");
            assertRestores(nodes, "3-all-backups", "plain", port, node.addressOption());
            assertRestores(nodes, "3-all-backups", "encrypted", port, node.addressOption(), key);
            assertRestores(nodes, "4-limits-backups", "plain", port, node.addressOption());
            assertRestores(nodes, "5-expiry-backups", "plain", port, node.addressOption());
            ReleasedFeedTarget target = new ReleasedFeedTarget(nodes, folder.resolve("6-feeds-backups"));
            target.assertOffersItsMoments();
            for (long millis : ReleasedFeedTarget.recordedMoments().subList(0, 2)) {
                target.assertRestoresMoment(millis, node, port);
            }
            target.assertRestoresStateBeforeFlush(node, port);
        }
    }

    /// Restores one of the targets in an archive into an empty node, compares the replies, and empties the node again.
    private void assertRestores(GoldenNodes nodes, String name, String target, int port, String... options)
            throws Exception {
        Path targets = GoldenNodes.unpack(name, folder.resolve(name + "-" + target));
        List<String> arguments = new ArrayList<>(List.of("restore", "--from=" + targets.resolve(target)));
        arguments.addAll(List.of(options));
        nodes.run(arguments.toArray(String[]::new));
        Dialogue.assertMatches(GOLDEN.resolve(name + ".txt"), List.of(port));
        assertEquals("OK\n", Dialogue.ask(port, "FLUSHALL"));
        assertEquals("OK\n", Dialogue.ask(port, "SCRIPT FLUSH"));
    }

    /// Starts a node on each directory, sends requests to the nodes in turn, and compares their replicas.
    private void assertClusterDialogue(
            String name, String settings, Map<String, String> clock, List<Path> dataDirectories) throws Exception {
        int count = dataDirectories.size();
        List<SingleNode> members = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            members.add(SingleNode.on(dataDirectories.get(index)));
            addresses.add("\"n%d=127.0.0.1:%d\""
                    .formatted(index, members.getLast().ports().getLast()));
        }
        List<Integer> plainPorts = Ports.free(count);
        try (GoldenNodes nodes = new GoldenNodes(folder, clock)) {
            for (int index = 0; index < count; index++) {
                String own = """
                    murmur { node.name = n%d, ports.single = %s, cluster { nodes = %s, replicas = %d } }
                    """.formatted(index, plainPorts.get(index), addresses, count);
                String configuration = Files.readString(GOLDEN.resolve(settings))
                        + members.get(index).configuration()
                        + PATIENT
                        + own;
                nodes.start("n" + index, configuration);
            }
            for (int index = 0; index < count; index++) {
                nodes.awaitReady("n" + index, members.get(index), LIMIT);
            }
            if (DIVERGED.contains(name)) {
                await("all replicas agree", LIMIT, members.getFirst()::findsReplicasEqual);
            }
            Dialogue.assertMatches(GOLDEN.resolve(name + ".txt"), plainPorts);
            for (String log : nodes.logs()) {
                boolean hadOwnLevel = LEVELS.getOrDefault(name, 0) == Feature.ownLevel();
                assertEquals(!hadOwnLevel, log.contains("have reached feature level " + Feature.ownLevel()), log);
            }
            for (Path directory : dataDirectories) {
                assertEquals(2, DataDirectories.identityFormat(directory));
            }
            nodes.run("verify", members.getFirst().addressOption());
            growCollections(name, plainPorts.getFirst());
        }
    }

    private static void growCollections(String name, int port) throws IOException {
        String prefix = COLLECTIONS.get(name);
        if (prefix != null) {
            ReleasedCollections.assertGrow(port, prefix);
        }
    }

    /// Enables databases and checks the effect. Programs that selected another database have their keys in database
    /// 0. The keys remain there when an operator enables the other databases.
    private static void switchDatabasesOn(SingleNode node, int port) throws IOException, InterruptedException {
        String select = "-n 1 GET key-8";
        String before = Dialogue.ask(port, select);
        assertTrue(before.contains("DB index is out of range") && before.contains("after its delete"), before);
        String said = Tools.output(Tools.MURMUR, "databases", "--on", node.addressOption());
        assertTrue(said.contains("127.0.0.1") && said.contains("are enabled on all nodes"), said);
        assertEquals("\n", Dialogue.ask(port, select));
        assertEquals("written after its delete\n", Dialogue.ask(port, "GET key-8"));
        assertEquals("1\n", Dialogue.ask(port, "MOVE key-8 1"));
        assertEquals("written after its delete\n", Dialogue.ask(port, select));
    }

    private Path unpack(String name) throws IOException {
        return GoldenNodes.unpack(name, folder.resolve("volume"));
    }
}
