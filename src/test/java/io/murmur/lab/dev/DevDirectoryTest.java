package io.murmur.lab.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.Network;
import io.murmur.lab.local.ChildNode;
import io.murmur.lab.local.DevNode;
import io.murmur.machine.Key;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.redis.sentinel.SentinelSettings;
import io.murmur.tool.CommandFailed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the files that `murmur dev` writes for its nodes and reads from them.
final class DevDirectoryTest {

    @TempDir
    private Path temporary = Path.of("");

    private DevDirectory folder = new DevDirectory(temporary);

    @BeforeEach
    void useFolderNameThatNeedsQuoting() {
        folder = new DevDirectory(temporary.resolve("a \"folder\" = 1"));
    }

    @Test
    void writesConfigurationsOfOneCluster() throws Exception {
        folder.writeConfigs(nodes(3), null, Map.of(), false);
        assertEquals(3, folder.nodeCount());
        NodeSettings second = NodeSettings.load(nodes(3).get(1).config(), Map.of());
        assertEquals("murmur-2=127.0.0.1:7202", second.place().address().toString());
        assertEquals(7002, second.redis().port());
        assertEquals("redis", second.redis().serverName());
        assertEquals(7102, second.http().port());
        assertEquals(folder.root().resolve("murmur-2"), second.place().data());
        assertEquals(3, second.cluster().terms().replicas());
        assertEquals(
                second.cluster(),
                NodeSettings.load(nodes(3).getFirst().config(), Map.of()).cluster());
    }

    @Test
    void givesOnlyANewClusterOneMaster() throws Exception {
        Path config = nodes(1).getFirst().config();
        for (int start = 0; start < 2; start++) {
            folder.writeConfigs(nodes(1), null, Map.of(), false);
            assertEquals(
                    new SentinelSettings(7321, List.of("mymaster"), true),
                    NodeSettings.load(config, Map.of()).redis().sentinel());
        }
        Files.writeString(config, Files.readString(config).replace("murmur.redis.masters = one", ""));
        folder.writeConfigs(nodes(1), null, Map.of(), false);
        assertEquals(
                new SentinelSettings(7321, List.of("mymaster"), false),
                NodeSettings.load(config, Map.of()).redis().sentinel());
    }

    @Test
    void usesAtMostThreeReplicas() throws Exception {
        folder.writeConfigs(nodes(1), null, Map.of(), false);
        assertEquals(1, replicas());
        folder.writeConfigs(nodes(5), null, Map.of(), false);
        assertEquals(3, replicas());
        assertEquals(5, folder.nodeCount());
    }

    private int replicas() throws Exception {
        return NodeSettings.load(nodes(1).getFirst().config(), Map.of())
                .cluster()
                .terms()
                .replicas();
    }

    @Test
    void appliesSharedSettingsToAllNodes() throws Exception {
        Path shared = Files.writeString(
                temporary.resolve("shared.conf"), "murmur { storage.lanes = 2, redis.server-name = murmur }");
        folder.writeConfigs(nodes(2), shared, Map.of(), false);
        NodeSettings last = NodeSettings.load(nodes(2).getLast().config(), Map.of());
        assertEquals(2, last.lanes());
        assertEquals("murmur", last.redis().serverName());
    }

    @Test
    void givesNewClusterRaftByDefaultAndKeepsIt() throws Exception {
        assertEquals("[RAFT, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 2", Map.of()));
        assertEquals("[RAFT, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 1", Map.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "default.protocol = active",
                "default.read-quorum = 1",
                "carts.conflict = last-writer",
                "carts {}"
            })
    void leavesDefaultActiveIfFileConfiguresNamespaces(String setting) throws Exception {
        assertEquals("[ACTIVE, RAFT, ACTIVE]", protocols("murmur.namespaces." + setting, Map.of()));
        assertEquals("[ACTIVE, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 1", Map.of()));
    }

    @Test
    void leavesDefaultActiveIfEnvironmentConfiguresNamespaces() throws Exception {
        assertEquals(
                "[ACTIVE, RAFT, ACTIVE]",
                protocols("murmur.storage.lanes = 1", Map.of("MURMUR_NAMESPACES_DEFAULT_READ_QUORUM", "1")));
    }

    @Test
    void allowsConditionsOnlyIfTheEnvironmentAsks() throws Exception {
        Map<String, String> environment = Map.of("MURMUR_NAMESPACES_ACTIVE_CONDITIONS", "best-effort");
        assertEquals("[RAFT, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 1", environment));
        assertTrue(namespaceOf("active:1", environment).hasBestEffortConditions());
        assertFalse(namespaceOf("active:1", Map.of()).hasBestEffortConditions());
    }

    @Test
    void addsAPassiveNamespaceForItsConditionsAndKeepsIt() throws Exception {
        Map<String, String> environment = Map.of("MURMUR_NAMESPACES_PASSIVE_CONDITIONS", "best-effort");
        assertEquals("[RAFT, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 1", environment));
        assertTrue(namespaceOf("passive:1", environment).hasBestEffortConditions());
        folder.writeConfigs(nodes(3), null, Map.of(), false);
        assertEquals(
                "passive (protocol = passive)",
                namespaceOf("passive:1", Map.of()).describe());
    }

    private Namespace namespaceOf(String key, Map<String, String> environment) throws Exception {
        return NodeSettings.load(nodes(1).getFirst().config(), environment)
                .namespaces()
                .of(Key.of(key));
    }

    @Test
    void givesOnlyANewClusterACache() throws Exception {
        for (int start = 0; start < 2; start++) {
            assertEquals(new SizeLimit(64 << 20, WhenFull.EVICT), limitOfCache());
        }
        Files.writeString(nodes(1).getFirst().config(), DevNamespaces.RAFT_BY_DEFAULT.settings());
        assertEquals(SizeLimit.NONE, limitOfCache());
        assertEquals("[RAFT, RAFT, ACTIVE]", protocols("murmur.storage.lanes = 1", Map.of()));
    }

    private SizeLimit limitOfCache() throws Exception {
        folder.writeConfigs(nodes(3), null, Map.of(), false);
        return NodeSettings.load(nodes(1).getFirst().config(), Map.of())
                .namespaces()
                .of(Key.of("cache:1"))
                .limit();
    }

    @Test
    void addsNoNamespaceToClusterOfEarlierRelease() throws Exception {
        Files.createDirectories(folder.root());
        Files.writeString(nodes(1).getFirst().config(), "# Written by murmur dev at each start.\n");
        assertEquals("[ACTIVE, ACTIVE, ACTIVE]", protocols("murmur.storage.lanes = 1", Map.of()));
    }

    /// Writes the configuration with these settings, and returns the protocols of keys that begin with `carts:`,
    /// `raft:` and `active:`.
    private String protocols(String shared, Map<String, String> environment) throws Exception {
        folder.writeConfigs(nodes(3), Files.writeString(temporary.resolve("shared.conf"), shared), environment, false);
        NodeSettings settings = NodeSettings.load(nodes(1).getFirst().config(), environment);
        return Stream.of("carts:1", "raft:1", "active:1")
                .map(key -> settings.namespaces().of(Key.of(key)).protocol())
                .toList()
                .toString();
    }

    @Test
    void dropsPerNodeSettingsFromEnvironment() {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "MURMUR_NODE_NAME",
                "x",
                "MURMUR_NODE_DATA",
                "x",
                "MURMUR_NODE_IO_URING",
                "off",
                "MURMUR_PORTS_REDIS",
                "1",
                "MURMUR_CLUSTER_NODES",
                "x=y:1",
                "MURMUR_LOG_LEVEL",
                "debug",
                "PATH",
                "/bin"));
        ChildNode.removePerNodeVariables(environment);
        assertEquals(Map.of("MURMUR_NODE_IO_URING", "off", "MURMUR_LOG_LEVEL", "debug", "PATH", "/bin"), environment);
    }

    @Test
    void readsLastLogLinesSinceStart() throws Exception {
        Path log = Files.writeString(temporary.resolve("log"), "before\n");
        long start = Files.size(log);
        Files.writeString(log, "before\n" + "line\n\n".repeat(20) + "last\n");
        List<String> lines = ChildNode.lastLines(log, start);
        assertEquals(8, lines.size());
        assertEquals("last", lines.getLast());
        assertEquals(List.of(), ChildNode.lastLines(log, Files.size(log)));
    }

    @Test
    void parsesHealthReports() {
        ObservedNode sight = HealthProbe.parse("{\"ready\":false,\"state\":\"forming\",\"detail\":\"waits for c\"}");
        assertNotNull(sight);
        assertEquals(
                "murmur-1  redis 7001   http 7101   pid 42       forming    waits for c",
                sight.formatLine(nodes(1).getFirst(), "42"));
        assertNull(HealthProbe.parse("<html>"));
        assertNull(HealthProbe.parse("{}"));
    }

    private List<DevNode> nodes(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> folder.node(number, DevNode.Ports.fromBase(7000, number)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsPlaygroundNamespacesFromFirstStart(boolean wasWanted) throws Exception {
        folder.writeConfigs(nodes(3), null, Map.of(), wasWanted);
        NodeSettings formed = NodeSettings.load(nodes(3).getFirst().config(), Map.of());
        assertEquals(wasWanted, formed.cluster().terms().settings().contains("play-three-phase"));
        assertEquals(wasWanted ? 16 : 256, formed.cluster().terms().partitions());
        folder.writeConfigs(nodes(3), null, Map.of(), folder.hasPlayground());
        assertEquals(
                formed.cluster(),
                NodeSettings.load(nodes(3).getFirst().config(), Map.of()).cluster());
    }

    @Test
    void remembersTheNetwork() throws Exception {
        folder.writeConfigs(nodes(3), null, Map.of(), true);
        assertNull(folder.network());
        folder.saveNetwork(Network.requireProfile("usa"));
        assertEquals(Network.requireProfile("usa"), new DevDirectory(folder.root()).network());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"locations\": [\"a\", \"b\", \"c\"], \"roundTripMillis\": [[0]]}"})
    void refusesADamagedNetwork(String content) throws Exception {
        folder.writeConfigs(nodes(3), null, Map.of(), true);
        Files.writeString(folder.root().resolve("network.json"), content);
        String message = String.valueOf(
                assertThrows(CommandFailed.class, folder::network).getMessage());
        assertTrue(message.contains("network.json does not describe a network of 3 sites"), message);
    }

    @Test
    void keepsTheUsersZonesUnlessANetworkIsGiven() throws Exception {
        List<PlanDocument.Node> members = List.of(
                member("murmur-1", "Virginia"), member("murmur-2", "mine"), member("murmur-3", ""), member("n4", ""));
        Network usa = Network.requireProfile("usa");
        assertEquals(List.of(List.of("murmur-3", "Oregon")), new SiteZones(nodes(3), usa, false).changesFor(members));
        assertEquals(
                List.of(List.of("murmur-2", "Ohio"), List.of("murmur-3", "Oregon")),
                new SiteZones(nodes(3), usa, true).changesFor(members));
    }

    private static PlanDocument.Node member(String name, String zone) {
        return new PlanDocument.Node(name, "", zone, 100, "member", true, true, 1, 1);
    }
}
