package io.murmur.examples.foldersync;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.Codec;
import io.murmur.node.OperatedNodes;
import io.murmur.testing.Full;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Runs the example with the real client and three real nodes. Each test uses its own key prefix.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("FolderSyncTest")
final class FolderSyncTest {
    private final List<Machine> machines = new ArrayList<>();
    private OperatedNodes nodes;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        nodes = new OperatedNodes(folder, "murmur.namespaces.passive.protocol = passive")
                .behindProxy()
                .form(3, "");
    }

    @AfterEach
    void closeMachines() throws IOException {
        for (Machine machine : machines) {
            machine.close();
        }
        machines.clear();
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    private Machine machine(String test, int node) throws IOException {
        machines.add(new Machine(folder.resolve(test + machines.size()), nodes.plainPort(node), "passive:" + test));
        return machines.getLast();
    }

    /// Runs rounds until no round reports a problem and the folders are equal. Returns their files.
    private static Map<String, String> converge(Machine... some) throws Exception {
        List<String> problems = new ArrayList<>();
        await(() -> "the folders are equal, but: " + problems, () -> {
            problems.clear();
            List<Map<String, String>> folders = new ArrayList<>();
            for (Machine machine : some) {
                problems.add(machine.round());
                folders.add(machine.files());
            }
            return String.join("", problems).isEmpty() && Set.copyOf(folders).size() == 1;
        });
        return some[0].files();
    }

    @Test
    void threeFoldersConvergeAfterAPartitionAndLoseNoEdit() throws Exception {
        Machine a = machine("split", 1);
        Machine b = machine("split", 2);
        Machine c = machine("split", 3);
        for (String name :
                List.of("both.txt", "edit-a", "edit-c", "gone-a", "gone-c", "move-a", "move-c", "move-edit")) {
            a.write(name, "old " + name);
        }
        a.write("empty", "");
        assertEquals(9, converge(a, b, c).size());

        nodes.isolate(3, true);
        await(
                "the network is split",
                () -> nodes.reachedBy(1) == 2 && nodes.reachedBy(2) == 2 && nodes.reachedBy(3) == 1);
        a.write("both.txt", "both by a");
        c.write("both.txt", "both by c");
        a.write("edit-a", "edited by a");
        c.delete("edit-a");
        c.write("edit-c", "edited by c");
        b.delete("edit-c");
        a.delete("gone-a");
        c.delete("gone-c");
        a.rename("move-a", "moved-a");
        c.rename("move-c", "moved-c");
        b.rename("move-edit", "moved-edit");
        c.write("move-edit", "edited while moved");
        b.write("clash/below", "in a directory");
        c.write("clash", "a file");

        // Both sides keep working, and neither sees the other. A new folder shows what the isolated node has stored.
        Map<String, String> minority = c.files();
        assertEquals(minority, converge(c, machine("split", 3)));
        Map<String, String> majority = converge(a, b);
        assertEquals(
                Set.of("both.txt", "edit-a", "gone-c", "moved-a", "move-c", "moved-edit", "clash/below", "empty"),
                majority.keySet());
        assertEquals("both by a", majority.get("both.txt"));
        assertEquals(minority, converge(c));
        c.restart();

        nodes.isolate(3, false);
        nodes.awaitInTouch(1, 2, 3);
        await(
                "both catalogs are siblings",
                () -> a.db.call("KV.GET", "passive:split:catalog").toString().contains("moved-c")
                        && a.db.call("KV.GET", "passive:split:catalog")
                                        .get("values")
                                        .asList()
                                        .size()
                                > 1);
        Map<String, String> files = new HashMap<>(converge(a, b, c));

        assertEquals(
                Set.of("both by a", "both by c"),
                Set.of(files.remove("both.txt"), removeOnly(files, "both\\.conflict-.*\\.txt")));
        assertEquals("a file", removeOnly(files, "clash\\.conflict-.*"));
        assertEquals(
                Map.of(
                        "edit-a", "edited by a",
                        "edit-c", "edited by c",
                        "moved-a", "old move-a",
                        "moved-c", "old move-c",
                        "moved-edit", "old move-edit",
                        "move-edit", "edited while moved",
                        "clash/below", "in a directory",
                        "empty", ""),
                files);
    }

    private static String removeOnly(Map<String, String> files, String pattern) {
        List<String> names =
                files.keySet().stream().filter(name -> name.matches(pattern)).toList();
        assertEquals(1, names.size(), files.toString());
        return files.remove(names.getFirst());
    }

    @Test
    @Full
    void transfersOnlyChangedChunks() throws Exception {
        Machine a = machine("large", 1);
        Machine b = machine("large", 2);
        byte[] bytes = ChunkTest.randomBytes(4 << 20);
        int chunks = Chunk.split(Files.write(a.root.resolve("video"), bytes)).size();
        converge(a, b);
        assertEquals(List.of(chunks, chunks, 0), List.of(a.sent, b.received, b.sent));
        assertTrue(chunks > 40 && a.network.bytes.get() > bytes.length);

        Files.write(a.root.resolve("video"), ChunkTest.withInsertion(bytes, 1 << 20));
        long before = a.network.bytes.get() + b.network.bytes.get();
        converge(a, b);
        assertEquals(List.of(chunks + 1, chunks + 1), List.of(a.sent, b.received));
        long traffic = a.network.bytes.get() + b.network.bytes.get() - before;
        assertTrue(traffic < bytes.length / 4, traffic + " bytes");

        b.rename("video", "film");
        assertEquals(Set.of("film"), converge(b, a).keySet());
        assertEquals(List.of(chunks + 1, 0, 0), List.of(a.sent, a.received, b.sent));
    }

    @Test
    void restartKeepsChangesThatWereMadeMeanwhile() throws Exception {
        Machine a = machine("restart", 1);
        Machine b = machine("restart", 1);
        a.write("edited", "old");
        a.write("deleted", "old");
        converge(a, b);

        b.write("edited", "new");
        b.delete("deleted");
        b.restart();
        assertEquals(Map.of("edited", "new"), converge(b, a));
    }

    @Test
    void missingFolderOrCatalogDeletesNothing() throws Exception {
        Machine a = machine("missing", 1);
        Machine b = machine("missing", 1);
        a.write("f", "text");
        converge(a, b);

        Path away = Files.move(a.root, folder.resolve("away"));
        assertTrue(a.round().contains("is missing or was replaced"));
        Files.createDirectory(a.root);
        assertTrue(a.round().contains("is missing or was replaced"));
        assertEquals(Map.of("f", "text"), converge(b));
        Files.delete(a.root);
        Files.move(away, a.root);

        a.db.delete("passive:missing:catalog");
        assertEquals(Map.of("f", "text"), converge(a, b, machine("missing", 1)));
    }

    @Test
    void waitsForAMissingOrCorruptChunk() throws Exception {
        Machine a = machine("chunk", 1);
        Machine b = machine("chunk", 1);
        a.write("f", "old");
        converge(a, b);
        a.write("f", "new");
        converge(a);
        String key = "passive:chunk:chunk:" + Chunk.hashOf("new".getBytes(StandardCharsets.UTF_8));

        a.db.set(key, "corrupt");
        assertTrue(b.round().contains("does not match its hash"));
        a.db.delete(key);
        await("the chunk is missing", () -> b.round().equals("Skipped f: a chunk has not arrived yet"));
        assertEquals(Map.of("f", "old"), b.files());

        a.restart();
        assertEquals(Map.of("f", "new"), converge(a, b));
    }

    @Test
    void skipsHostileNamesFromTheCluster() throws Exception {
        Machine a = machine("hostile", 1);
        a.write("f", "text");
        converge(a);
        var catalogs = a.db.keys("passive:hostile:", Codec.json(Catalog.class), Catalog::merge);
        String content = Objects.requireNonNull(catalogs.get("catalog")).files().get("f");
        Path outside = folder.resolve("escaped");
        Map<String, String> names =
                Map.of("../escaped", content, outside.toString(), content, "f/../x", content, "good", content);
        catalogs.update("catalog", catalog -> catalog.edit("other", Map.of(), names));

        assertEquals(
                3,
                a.round()
                        .lines()
                        .filter(line -> line.endsWith("this name is not allowed"))
                        .count());
        assertEquals(Map.of("f", "text", "good", "text"), a.files());
        assertFalse(Files.exists(outside));

        a.db.set("passive:hostile:catalog", "{\"seen\":{},\"versions\":[{}]}");
        assertTrue(a.round().startsWith("Cannot synchronise: the stored value is not a valid "));
    }

    @Test
    void programExplainsBadArguments() throws Exception {
        String url = "murmur://127.0.0.1:" + nodes.plainPort(1);
        Path root = Files.createDirectory(folder.resolve("program"));
        Path file = Files.writeString(root.resolve("f"), "text");

        assertRun(0, "Chunks sent: 1, received: 0", url, "passive:program", root.toString(), "--once");
        assertRun(2, "Usage:");
        assertRun(2, "Usage:", url, "passive", root.toString());
        assertRun(2, "Usage:", url, "passive:program", root.toString(), "--twice");
        assertRun(1, "a URL must look like", "nonsense", "passive:program", root.toString());
        assertRun(1, file + " is not a directory", url, "passive:program", file.toString());
    }

    private static void assertRun(int exitCode, String part, String... args) throws InterruptedException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int actual = FolderSync.run(List.of(args), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, output);
        assertTrue(output.contains(part), output);
    }
}
