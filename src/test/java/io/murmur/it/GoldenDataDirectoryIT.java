package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.storage.DataDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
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
@Execution(ExecutionMode.CONCURRENT)
final class GoldenDataDirectoryIT {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/volume");
    private static final int START_SECONDS = 120;
    private static final int RETRIES_MAX = 20;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"1", "1-types", "1-users"})
    void repliesMatchVersionThatWroteTheData(String name) throws Exception {
        Path cli = Tools.installed("redis-cli");
        Path dataDirectory = unpack(GOLDEN.resolve(name + ".zip"));
        SingleNode node = SingleNode.on(dataDirectory);
        try (NodeRuns nodes = new NodeRuns(folder, MurmurFleet.SHORT_LIVED)) {
            int plainPort = Ports.free(1).getFirst();
            Path configuration = nodes.configure(
                    "node",
                    Files.readString(GOLDEN.resolve("node.conf")) + node.configuration() + "murmur.ports.single = "
                            + plainPort);
            Process process = nodes.startServing("node", configuration, node);
            String dialogue = Files.readString(GOLDEN.resolve(name + ".txt"), StandardCharsets.ISO_8859_1);
            assertEquals(dialogue, dialogueWith(cli, List.of(node.redisPort()), questionsOf(dialogue)));
            switchDatabasesOn(cli, node, plainPort);
            nodes.assertStopsCleanly(process, "node");
        }
    }

    @Test
    void raftNodeRepliesMatchVersionThatWroteTheData() throws Exception {
        assertRaftDialogue("2-raft", "raft.conf", Map.of(), List.of(unpack(GOLDEN.resolve("2-raft.zip"))));
    }

    /// The third node was killed before the others, so it has to catch up from their logs.
    @Test
    void raftClusterRepliesMatchVersionThatWroteTheData() throws Exception {
        Path all = unpack(GOLDEN.resolve("2-raft-cluster.zip"));
        assertRaftDialogue(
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
        Path all = unpack(GOLDEN.resolve("3-all.zip"));
        assertRaftDialogue(
                "3-all",
                "all.conf",
                ShiftedClock.startingAt(Instant.parse("2026-01-01T00:10:00Z")),
                List.of(all.resolve("n0"), all.resolve("n1"), all.resolve("n2")));
    }

    @Test
    void restoresPlainAndEncryptedBackupsOfAllProtocols() throws Exception {
        Path cli = Tools.installed("redis-cli");
        Path targets = unpack(GOLDEN.resolve("3-all-backups.zip"));
        String key = GOLDEN.resolveSibling("online-backup/key.txt").toString();
        String dialogue = Files.readString(GOLDEN.resolve("3-all-backups.txt"), StandardCharsets.ISO_8859_1);
        SingleNode node = SingleNode.on(folder.resolve("data"));
        String address = "--address=127.0.0.1:" + node.httpPort();
        String port = Ports.free(1).getFirst().toString();
        try (NodeRuns nodes = new NodeRuns(folder, MurmurFleet.SHORT_LIVED)) {
            String configuration = Files.readString(GOLDEN.resolve("all.conf")) + node.configuration()
                    + "murmur.ports.single = " + port;
            nodes.startServing("node", nodes.configure("node", configuration), node);

            Tools.output(Tools.MURMUR, "restore", address, "--from=" + targets.resolve("plain"));
            assertEquals(dialogue, dialogueWith(cli, List.of(port), questionsOf(dialogue)));

            assertEquals("OK\n", Tools.output(cli, "-p", port, "FLUSHALL"));
            Tools.output(Tools.MURMUR, "restore", address, "--from=" + targets.resolve("encrypted"), "--key-file", key);
            assertEquals(dialogue, dialogueWith(cli, List.of(port), questionsOf(dialogue)));
        }
    }

    /// Starts a node on each directory, sends requests to the nodes in turn, and compares their replicas.
    private void assertRaftDialogue(String name, String settings, Map<String, String> clock, List<Path> dataDirectories)
            throws Exception {
        Path cli = Tools.installed("redis-cli");
        int count = dataDirectories.size();
        List<SingleNode> members = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            members.add(SingleNode.on(dataDirectories.get(index)));
            addresses.add("\"n%d=127.0.0.1:%d\""
                    .formatted(index, members.getLast().ports().getLast()));
        }
        List<String> plainPorts =
                Ports.free(count).stream().map(String::valueOf).toList();
        Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
        environment.putAll(clock);
        try (NodeRuns nodes = new NodeRuns(folder, environment)) {
            for (int index = 0; index < count; index++) {
                String own = """
                    murmur { node.name = n%d, ports.single = %s, cluster { nodes = %s, replicas = %d } }
                    """.formatted(index, plainPorts.get(index), addresses, count);
                String configuration = Files.readString(GOLDEN.resolve(settings))
                        + members.get(index).configuration()
                        + own;
                nodes.start("n" + index, nodes.configure("n" + index, configuration));
            }
            for (int index = 0; index < count; index++) {
                assertTrue(Tools.isReached(START_SECONDS, members.get(index)::isReady), nodes.log("n" + index));
            }
            String dialogue = Files.readString(GOLDEN.resolve(name + ".txt"), StandardCharsets.ISO_8859_1);
            assertEquals(dialogue, dialogueWith(cli, plainPorts, questionsOf(dialogue)));
            for (int index = 0; index < count; index++) {
                String log = nodes.log("n" + index);
                assertTrue(log.contains("have reached feature level " + Feature.ownLevel()), log);
                assertEquals(2, DataDirectories.identityFormat(dataDirectories.get(index)));
            }
            Tools.output(
                    Tools.MURMUR,
                    "verify",
                    "--address",
                    "127.0.0.1:" + members.getFirst().httpPort());
        }
    }

    /// Enables databases and checks the effect. Programs that selected another database have their keys in database
    /// 0. The keys remain there when an operator enables the other databases.
    private static void switchDatabasesOn(Path cli, SingleNode node, int plainPort)
            throws IOException, InterruptedException {
        String port = Integer.toString(plainPort);
        String[] select = {"-p", port, "-n", "1", "GET", "key-8"};
        String before = Tools.output(cli, select);
        assertTrue(before.contains("DB index is out of range") && before.contains("after its delete"), before);
        String said = Tools.output(Tools.MURMUR, "databases", "--on", "--address", "127.0.0.1:" + node.httpPort());
        assertTrue(said.contains("127.0.0.1") && said.contains("are enabled on all nodes"), said);
        assertEquals("\n", Tools.output(cli, select));
        assertEquals("written after its delete\n", Tools.output(cli, "-p", port, "GET", "key-8"));
        assertEquals("1\n", Tools.output(cli, "-p", port, "MOVE", "key-8", "1"));
        assertEquals("written after its delete\n", Tools.output(cli, select));
    }

    private Path unpack(Path zip) throws IOException {
        Path dataDirectory = folder.resolve("volume");
        try (InputStream file = Files.newInputStream(zip);
                ZipInputStream entries = new ZipInputStream(file)) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                Path target = dataDirectory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.resolveSibling("."));
                    Files.copy(entries, target);
                }
            }
        }
        return dataDirectory;
    }

    private static List<String> questionsOf(String dialogue) {
        return dialogue.lines()
                .filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2))
                .toList();
    }

    /// Sends the same requests to each of `ports` in turn, and returns the transcript.
    private static String dialogueWith(Path cli, List<String> ports, List<String> questions)
            throws IOException, InterruptedException {
        StringBuilder dialogue = new StringBuilder();
        for (int index = 0; index < questions.size(); index++) {
            String question = questions.get(index);
            List<String> arguments = new ArrayList<>(List.of("-p", ports.get(index % ports.size())));
            arguments.addAll(List.of(question.split(" ")));
            String reply = Tools.output(cli, arguments.toArray(String[]::new));
            // A transaction that was open at the kill keeps its keys locked until it has been recovered.
            for (int retry = 0;
                    retry < RETRIES_MAX && question.startsWith("EVAL ") && reply.startsWith("TRYAGAIN");
                    retry++) {
                reply = Tools.output(cli, arguments.toArray(String[]::new));
            }
            dialogue.append("> ").append(question).append('\n').append(reply);
        }
        return dialogue.toString();
    }
}
