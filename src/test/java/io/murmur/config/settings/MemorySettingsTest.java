package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import io.murmur.config.MachineSize;
import io.murmur.config.MemoryPlan;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the sizes that follow `murmur.node.memory`, and the thread counts that follow the cores.
final class MemorySettingsTest {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final String VARIABLE = "MURMUR_NODE_MEMORY";
    private static final String RAFT = "namespaces.default.protocol = raft";
    private static final String MIXED = "namespaces.jobs.protocol = raft";

    @TempDir
    private Path folder = Path.of("");

    private MachineSize machine = MachineSize.REFERENCE;

    @Test
    void smallestMemoryGivesTheDefaults() throws Exception {
        NodeSettings settings = load("node.memory = 512 MiB, " + MIXED);
        assertEquals(StorageSettings.DEFAULT, settings.storage());
        assertEquals(
                new NodeResources(planOf(settings), 192 * MIB, 64 * MIB, 32 * MIB, 16 * MIB, false),
                settings.resources());
        assertEquals(4 * MIB, settings.redis().valueBytesMax());
        assertEquals(64 * MIB, settings.redis().totalBytesMax());
        assertEquals(List.of(), settings.warnings());
        assertNull(load("").resources().memory());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", RAFT, MIXED, "namespaces.default.protocol = paxos, namespaces.a.protocol = active"})
    void everyMemoryIsUsedAndNotExceeded(String namespaces) throws Exception {
        for (long memory = 513 * MIB; memory < 1024 * GIB; memory = memory * 3 / 2) {
            NodeSettings settings = load("node.memory = " + memory + "\n" + namespaces);
            NodeResources resources = settings.resources();
            long checkpointBatchBytes = Math.min(resources.consensusCacheBytes() / 4, 32 * MIB);
            long used = resources.heapBytes()
                    + checkpointBatchBytes
                    + settings.storage().cacheBytes()
                    + resources.consensusCacheBytes()
                    + 2 * resources.consensusBufferBytes();
            assertTrue(used > memory * 2 / 3 && used < memory * 5 / 6, used + " of " + memory);
            assertEquals(List.of(), settings.warnings());
        }
    }

    @Test
    void warnsOfValuesThatAreTooLargeToReplicate() throws Exception {
        String large = """
            redis { value-bytes-max = 40 MiB, request-bytes-max = 41 MiB }
            redis { pipeline.bytes-hard = 41 MiB, total-bytes-max = 41 MiB }
            """;
        String warnings = load(large + "node.memory = 512 MiB").warnings().toString();
        assertTrue(warnings.contains("passive namespaces refuse them. Set it below 31 MiB"), warnings);
        assertEquals(List.of(), load(large + "node.memory = 2 GiB").warnings());
    }

    /// Each row of the table in the manual has the memory, the heap, the caches, the requests and the largest value.
    @Test
    void sizingPageShowsTheDerivedSizes() throws Exception {
        List<String> rows = Files.readAllLines(Path.of("src/docs/operate/sizing.md")).stream()
                .filter(line -> line.matches("\\| \\d+ [MG]iB \\|.*"))
                .toList();
        assertFalse(rows.isEmpty());
        for (String row : rows) {
            String memory = row.split("\\|", -1)[1].strip();
            NodeSettings settings = load("node.memory = " + memory);
            assertEquals(
                    "| %s | %d | %d | %d | %d | %d |"
                            .formatted(
                                    memory,
                                    settings.resources().heapBytes() / MIB,
                                    settings.storage().cacheBytes() / MIB,
                                    settings.redis().totalBytesMax() / MIB,
                                    settings.redis().valueBytesMax() / MIB,
                                    settings.storage().reserveBytes() / MIB),
                    row);
        }
    }

    @Test
    void cachesGoToTheProtocolsInUse() throws Exception {
        NodeSettings active = load("node.memory = 4 GiB");
        NodeSettings raft = load("node.memory = 4 GiB, " + RAFT);
        NodeSettings mixed = load("node.memory = 4 GiB, " + MIXED);
        assertEquals(64 * MIB, active.resources().consensusCacheBytes());
        assertEquals(64 * MIB, raft.storage().cacheBytes());
        assertTrue(raft.resources().consensusCacheBytes() > 3 * GIB / 2);
        assertTrue(mixed.storage().cacheBytes() > 3 * GIB / 4);
        assertTrue(mixed.resources().consensusCacheBytes() > 3 * GIB / 4);
        assertNull(mixed.resources().warningFor(raft.namespaces()));
        assertNull(load("node.memory = 512 MiB").resources().warningFor(mixed.namespaces()));
        String warning = String.valueOf(active.resources().warningFor(mixed.namespaces()));
        assertTrue(warning.startsWith("The namespace jobs has only the smallest cache"), warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4 GiB", "4Gi", "4g", "4G", "4096Mi", "4096m", "4.0 GiB", "4294967296", "4\u00A0GiB\r"})
    void readsSizesAsPeopleWriteThem(String size) throws Exception {
        assertEquals(4 * GIB, planOf(load("node.memory = " + size + "\n")).memoryBytes());
        assertEquals(
                4 * GIB,
                planOf(load("node.memory = 1g", Map.of(VARIABLE, size))).memoryBytes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4096        | A number without a unit counts bytes",
                "512 MB      | This value is 488 MiB",
                "4 TiB       | This value is 4096 GiB",
                "-1g         | from 512 MiB to 1024 GiB",
                "4gb         | Write one of the units",
                "1,5 GiB     | a point before decimals",
                "\"4 GiB\"   | without quotation marks",
                "50%         | Write one of the units",
                "9999999 EiB | Write one of the units",
                "''          | Write one of the units",
            })
    void namesTheCauseOfABadValue(String size, String cause) {
        List<String> problems = assertThrows(BadSettings.class, () -> load("", Map.of(VARIABLE, size)))
                .problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.getFirst().startsWith("murmur.node.memory is "), problems::toString);
        assertTrue(problems.getFirst().contains("(environment variable " + VARIABLE + ")"), problems::toString);
        assertTrue(problems.getFirst().contains(cause), problems::toString);
    }

    @Test
    void reportsBadValuesOfTheKeysThatFollow() {
        for (String key : List.of("consensus.cache", "storage.cache", "storage.memtables", "redis.total-bytes-max")) {
            BadSettings bad = assertThrows(BadSettings.class, () -> load("node.memory = 4g, " + key + " = much"));
            assertTrue(bad.getMessage().startsWith("murmur." + key + " is \"much\""), bad::getMessage);
        }
    }

    @Test
    void usesNoMoreThanTheMachineHas() throws Exception {
        machine = new MachineSize(2, 3_900 * MIB);
        assertEquals(3_900 * MIB, planOf(load("node.memory = 4 GiB")).memoryBytes());
        assertEquals(List.of(), load("node.memory = 4 GiB").warnings());
        assertEquals(3_900 * MIB, planOf(load("node.memory = 8 GiB")).memoryBytes());
        assertWarns(load("node.memory = 8 GiB"), "machine or container has only 3900 MiB");
        machine = new MachineSize(2, 256 * MIB);
        assertWarns(load("node.memory = 512 MiB"), "less than a node needs");
    }

    @Test
    void largeHeapGetsAnotherCollectorUnlessOneIsChosen() throws Exception {
        assertEquals(
                List.of("-Xms1024m", "-Xmx1024m"),
                planOf(load("node.memory = 4 GiB")).jvmOptions());
        assertTrue(planOf(load("node.memory = 16 GiB")).jvmOptions().contains("-XX:+UseG1GC"));
        Map<String, String> chosen = Map.of("MURMUR_JVM_OPTS", "-XX:+UseZGC");
        assertEquals(
                List.of("-Xms2560m", "-Xmx2560m"),
                planOf(load("node.memory = 16 GiB", chosen)).jvmOptions());
    }

    @ParameterizedTest
    @CsvSource({
        "MURMUR_HEAP, 2g, -Xms2048m, -Xmx2048m",
        "MURMUR_HEAP_MAX, 2G, -Xms192m, -Xmx2048m",
        "MURMUR_JVM_OPTS, -Xmx1g -Xms1g -Xmx2g, -Xms1024m, -Xmx2048m",
        "JDK_JAVA_OPTIONS, -Xms2g, -Xms2048m, -Xmx2048m"
    })
    void chosenHeapWinsAndTheCachesGetTheRest(String variable, String value, String initial, String max)
            throws Exception {
        NodeSettings settings = load("node.memory = 4 GiB", Map.of(variable, value));
        assertEquals(List.of(initial, max), planOf(settings).jvmOptions().subList(0, 2));
        assertTrue(settings.storage().cacheBytes() < GIB);
        assertEquals(List.of(), settings.warnings());
    }

    @Test
    void chosenSizesWinWithoutBecomingInvalid() throws Exception {
        NodeSettings cache = load("node.memory = 4 GiB, storage.cache = 1 GiB, " + MIXED);
        assertEquals(GIB, cache.storage().cacheBytes());
        assertEquals(544 * MIB, cache.resources().consensusCacheBytes());
        NodeSettings consensus = load("node.memory = 4 GiB, consensus.cache = 128 MiB, " + MIXED);
        assertEquals(128 * MIB, consensus.resources().consensusCacheBytes());
        assertTrue(consensus.storage().cacheBytes() > 3 * GIB / 2);
        NodeSettings total = load("node.memory = 16 GiB, redis.total-bytes-max = 64 MiB");
        assertEquals(64 * MIB, total.redis().pipeline().bytesHard());
        NodeSettings memtables = load("node.memory = 4 GiB, storage.memtables = 512 MiB, " + RAFT);
        assertEquals(GIB, memtables.storage().cacheBytes());
        assertEquals(List.of(), memtables.warnings());
    }

    @Test
    void warnsOfConflictsWithChosenSizes() throws Exception {
        assertWarns(
                load("node.memory = 1 GiB", Map.of("MURMUR_HEAP", "1536m")),
                "explicit sizes win: a heap of 1536 MiB (MURMUR_HEAP). The system may kill");
        assertWarns(load("node.memory = 1 GiB, storage.cache = 1 GiB"), "murmur.storage.cache = 1 GiB (" + folder);
        assertWarns(load("node.memory = 32 GiB, storage.cache = 1 GiB"), "Remove these settings to use the rest");
        assertWarns(load("node.memory = 1 GiB, redis.total-bytes-max = 1 GiB"), "more than half of the heap of 384");
    }

    @ParameterizedTest
    @CsvSource({
        "1, null, 1, 2, 1, 1",
        "2, 64 GiB, 1, 2, 1, 1",
        "4, null, 2, 4, 2, 1",
        "64, null, 4, 8, 4, 1",
        "64, 1 GiB, 8, 16, 4, 2",
        "64, 8 GiB, 8, 16, 4, 4",
    })
    void threadsFollowTheCores(int cores, String memory, int sockets, int readers, int lanes, int coordinators)
            throws Exception {
        machine = new MachineSize(cores, Long.MAX_VALUE);
        NodeSettings settings = load("node.memory = " + memory);
        assertEquals(sockets, settings.redis().threads());
        assertEquals(readers, settings.replicaActors().readers());
        assertEquals(lanes, settings.lanes());
        assertEquals(coordinators, settings.coordinators());
        assertFalse(settings.resources().areLanesChosen());
    }

    @Test
    void chosenThreadsWinAndCoresDoNotMultiplyLimits() throws Exception {
        machine = new MachineSize(8, Long.MAX_VALUE);
        assertEquals(40 * MIB, load("").coordinator().limits().readBytesMax());
        assertEquals(1, load("").redis().pubsub().threads());
        assertEquals(3, load("redis.threads = 3").redis().pubsub().threads());
        NodeSettings chosen = load("redis.threads = 1, storage.lanes = 1, coordinator.count = 2");
        assertEquals(1, chosen.redis().threads());
        assertEquals(1, chosen.lanes());
        assertTrue(chosen.resources().areLanesChosen());
        assertEquals(40 * MIB, chosen.coordinator().limits().readBytesMax());
    }

    @ParameterizedTest
    @CsvSource({
        "1 GiB, '', 2, 40",
        "8 GiB, '', 4, 76",
        "8 GiB, coordinator.read-bytes-max = 200 MiB, 1, 200",
        "8 GiB, coordinator.in-flight-max = 100, 1, 307",
    })
    void coordinatorsKeepTheirLimits(String memory, String more, int count, int readMebibytes) throws Exception {
        machine = new MachineSize(8, Long.MAX_VALUE);
        NodeSettings settings = load("node.memory = " + memory + "\n" + more);
        assertEquals(count, settings.coordinators());
        assertEquals(readMebibytes * MIB, settings.coordinator().limits().readBytesMax());
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "1, 1", "4, 2", "64, 4"})
    void countsAtMostTheChosenCores(String cores, int threads) throws Exception {
        machine = new MachineSize(8, Long.MAX_VALUE);
        NodeSettings settings = load("node.memory = 2 GiB", Map.of("MURMUR_NODE_CORES", cores));
        assertEquals(threads, settings.redis().threads());
        assertEquals(threads, settings.lanes());
    }

    /// Release `520e5395` gave its heap half of a pod's memory, and so accepted these sizes.
    @ParameterizedTest
    @CsvSource({"k8s/base, 16, 1048576", "k8s/components/small, 8, 524288"})
    void podsAcceptWhatTheirReleaseAccepted(String directory, int valueMebibytes, int arguments) throws Exception {
        String manifest = Files.readString(Path.of(directory, "statefulset.yaml"));
        String limit = manifest.replaceFirst("(?s).*limits:\\s+memory: (\\w+).*", "$1");
        String heap = manifest.replaceFirst("(?s).*MURMUR_HEAP\\s+value: (\\w+).*|.*", "$1");
        NodeSettings settings = load(MIXED, Map.of(VARIABLE, limit, "MURMUR_HEAP", heap));
        assertEquals(valueMebibytes * MIB, settings.redis().valueBytesMax());
        assertEquals(arguments, settings.redis().arguments().consensusMax());
        assertEquals(List.of(), settings.warnings());
    }

    private static void assertWarns(NodeSettings settings, String part) {
        assertEquals(1, settings.warnings().size(), settings.warnings()::toString);
        assertTrue(settings.warnings().getFirst().contains(part), settings.warnings()::toString);
    }

    private static MemoryPlan planOf(NodeSettings settings) {
        return Objects.requireNonNull(settings.resources().memory());
    }

    private NodeSettings load(String more) throws IOException, BadSettings {
        return load(more, Map.of());
    }

    private NodeSettings load(String more, Map<String, String> environment) throws IOException, BadSettings {
        Path file = Files.writeString(folder.resolve("node.conf"), """
            murmur.node { name = a, data = data }
            murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
            murmur { %s }
            """.formatted(more));
        return NodeSettings.load(file, environment, machine);
    }
}
