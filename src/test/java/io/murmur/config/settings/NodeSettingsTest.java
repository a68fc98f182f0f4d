package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.transport.wire.FrameLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how valid configurations are read.
final class NodeSettingsTest {

    @Test
    void fillsShortConfigurationWithDefaults() throws Exception {
        NodeSettings settings = Configurations.read("");
        assertEquals(
                new NodePlace(
                        new NodeAddress("b", "10.0.0.2", 7355),
                        "127.0.0.1",
                        false,
                        7379,
                        new RedisServerSettings.SinglePort(7378, false),
                        0,
                        7380,
                        0,
                        new NodePlace.BehindProxy(0, 0),
                        new DataLocation(
                                Path.of("data/b").toAbsolutePath(),
                                Path.of("data/b").toAbsolutePath()),
                        true),
                settings.place());
        assertEquals(List.of("a", "b", "c"), settings.cluster().terms().nodes());
        assertEquals(3, settings.cluster().terms().replicas());
        assertEquals(256, settings.cluster().terms().partitions());
        assertEquals(
                "10.0.0.3:7355", settings.cluster().addressOf("c").orElseThrow().target());
        assertEquals(List.of(), settings.warnings());
    }

    @Test
    void addsOwnHostToBrowserHosts() throws Exception {
        NodeSettings settings = Configurations.read("murmur.http.browser-hosts = [db.example]");
        assertEquals(List.of("db.example", "10.0.0.2"), settings.http().browserHosts());
    }

    @Test
    void referenceMatchesDefaultsInCode() throws Exception {
        NodeSettings settings = Configurations.read("murmur.ports { redis = 0, single = 0 }");
        assertEquals(RedisServerSettings.loopback(), settings.redis());
        assertEquals(StorageSettings.DEFAULT, settings.storage());
        assertEquals(ReplicaLimits.DEFAULT, settings.replica());
        assertEquals(new CoordinatorSettings(ReplicationLimits.DEFAULT, Safeguards.ALL), settings.coordinator());
        assertEquals(FrameLimits.DEFAULT, settings.frames());
        assertEquals(new BootstrapLimits(200, 5_000, 5_000), settings.bootstrap());
        assertEquals(
                new MembershipSettings(250, 1_500, 500, 2, 10_000, DetectorSettings.DEFAULT, false, 1_000),
                settings.membership());
        assertEquals(new ShutdownSettings(0, 5_000, 2_000, 9_000), settings.shutdown());
        assertEquals(
                new LogSettings(LogSettings.Format.TEXT, LogSettings.Level.INFO, LogSettings.Level.WARN),
                settings.log());
        assertEquals(1, settings.lanes());
        assertEquals(new ReplicaActorSettings(2, 16_384, 5_000), settings.replicaActors());
        HttpServerSettings http = HttpServerSettings.loopback();
        assertEquals(
                new HttpServerSettings(
                        "127.0.0.1", 7380, http.connectionsMax(), http.idleMillis(), List.of("10.0.0.2")),
                settings.http());
        assertEquals(TransferLimits.DEFAULT, settings.transfer());
        assertEquals(1, settings.coordinators());
    }

    @Test
    void listensBehindAProxyAndIsReachedAtItsPorts() throws Exception {
        NodeSettings settings =
                Configurations.read("murmur.ports { links = 7356, behind-proxy { internal = 1, links = 2 } }");
        assertEquals(7355, settings.pekko().getInt("pekko.remote.artery.canonical.port"));
        assertEquals(1, settings.pekko().getInt("pekko.remote.artery.bind.port"));
        assertEquals(7356, settings.place().linkPort());
        assertEquals(2, settings.place().linkListenPort());
        String problem =
                Configurations.problemsOf("murmur.ports.behind-proxy.links = 2").getFirst();
        assertTrue(problem.contains("murmur.ports.links") && problem.contains("the port of the proxy"), problem);
    }

    @Test
    void readsUnitsOfHocon() throws Exception {
        NodeSettings settings = Configurations.read("""
            murmur { storage.cache = 1 GiB, redis.command-timeout = 2 minutes, membership.heartbeat-interval = 100 }
            """);
        assertEquals(1L << 30, settings.storage().cacheBytes());
        assertEquals(120_000, settings.redis().commandTimeoutMillis());
        assertEquals(100, settings.membership().heartbeatMillis());
    }

    @Test
    void clockGuardAppliesToMembershipAndReplicas() throws Exception {
        NodeSettings settings = Configurations.read("murmur.membership.clock-guard = 2 s");
        assertEquals(2_000, settings.membership().clockGuardMillis());
        assertEquals(2_000, settings.replica().clockGuardMillis());
    }

    @Test
    void majorityDependsOnReplicas() throws Exception {
        Namespace namespace =
                Configurations.read("murmur.cluster.replicas = 1").namespaces().defaultNamespace();
        assertEquals(1, namespace.writeQuorum());
        assertEquals(1, namespace.readQuorum());
    }

    @Test
    void namespacesInheritFromDefault() throws Exception {
        NodeSettings settings = Configurations.read("""
            murmur.namespaces {
              default { durability = os, read-quorum = 3 }
              sessions { conflict = last-writer, read-quorum = majority }
              "web.pages" { durability = fsync }
            }
            """);
        assertEquals(
                new Namespace(
                        "default",
                        2,
                        3,
                        ConflictRule.SIBLINGS,
                        false,
                        ReplicationProtocol.ACTIVE,
                        ReadRepair.BLOCKING,
                        false),
                settings.namespaces().of(key("x:1")));
        assertEquals(
                new Namespace(
                        "sessions",
                        2,
                        2,
                        ConflictRule.LAST_WRITER,
                        false,
                        ReplicationProtocol.ACTIVE,
                        ReadRepair.BLOCKING,
                        false),
                settings.namespaces().of(key("sessions:1")));
        assertEquals(
                new Namespace(
                        "web.pages",
                        2,
                        3,
                        ConflictRule.SIBLINGS,
                        true,
                        ReplicationProtocol.ACTIVE,
                        ReadRepair.BLOCKING,
                        false),
                settings.namespaces().of(key("web.pages:1")));
    }

    @Test
    void passiveNamespaceWritesToOneReplica() throws Exception {
        Namespace expected = new Namespace(
                "cache", 1, 1, ConflictRule.SIBLINGS, true, ReplicationProtocol.PASSIVE, ReadRepair.BLOCKING, false);
        for (String quorums : List.of("", ", write-quorum = 1, read-quorum = 1")) {
            String passive = "murmur.namespaces.cache { protocol = passive" + quorums + " }";
            assertEquals(expected, Configurations.read(passive).namespaces().of(key("cache:1")));
        }
    }

    /// An explicit quorum, whether for one namespace or for all, takes precedence over the default of the protocol.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "x.protocol = passive | 1 1",
                "x { protocol = passive, write-quorum = 1 } | 1 2",
                "x { protocol = passive, read-quorum = 3 } | 1 3",
                "default.read-quorum = 3, x.protocol = passive | 1 3",
                "default.write-quorum = 3, x.protocol = passive | 1 1",
                "default.write-quorum = 1, x.protocol = passive | 1 2",
                "default.protocol = passive, x {} | 1 1",
                "default.protocol = passive, x.protocol = active | 2 2",
                "default { protocol = passive, write-quorum = 1 }, x.protocol = active | 1 2",
            })
    void quorumsFollowProtocol(String namespaces, String quorums) throws Exception {
        Namespace x = Configurations.read("murmur.namespaces { " + namespaces + " }")
                .namespaces()
                .of(key("x:1"));
        assertEquals(quorums, x.writeQuorum() + " " + x.readQuorum());
    }

    @Test
    void derivedLimitsFollowTheirBaseSettings() throws Exception {
        NodeSettings settings = Configurations.read("""
            murmur {
              storage.cache = 16 MiB
              membership.heartbeat-interval = 1 s
              formation.round-min = 6 s
              shutdown { leave = 5 s, drain = 10 s }
            }
            """);
        assertEquals(8 << 20, settings.storage().memtableBytes());
        assertEquals(6_000, settings.membership().unreachableMillis());
        assertEquals(new BootstrapLimits(6_000, 6_000, 5_000), settings.bootstrap());
        assertEquals(new ShutdownSettings(5_000, 10_000, 2_000, 19_000), settings.shutdown());
    }

    @Test
    void readsReadRepairAndSloppyQuorum() throws Exception {
        String carts = "murmur.namespaces.carts { read-repair = async, sloppy = on, conflict = last-writer }";
        assertEquals(
                new Namespace(
                        "carts",
                        2,
                        2,
                        ConflictRule.LAST_WRITER,
                        true,
                        ReplicationProtocol.ACTIVE,
                        ReadRepair.ASYNC,
                        true),
                Configurations.read(carts).namespaces().of(key("carts:1")));
        assertTrue(canonical(carts).contains(",read-repair=async,sloppy=on}"));
        String problems = String.join("\n", Configurations.problemsOf("murmur.namespaces.carts.sloppy = maybe"));
        assertTrue(problems.contains("murmur.namespaces.carts.sloppy"), problems);
        assertTrue(problems.contains("on"), problems);
    }

    /// Otherwise a node would reject data directories that were formed before the protocol became configurable.
    @Test
    void termsOmitDefaultProtocol() throws Exception {
        assertEquals(canonical(""), canonical("murmur.namespaces.default.protocol = active"));
        assertTrue(canonical("murmur.namespaces.a { protocol = passive, write-quorum = 1 }")
                .contains(",protocol=passive}"));
    }

    @Test
    void termsDoNotDependOnNotationOfNamespaces() throws Exception {
        String one = canonical("murmur.namespaces { a { durability = os }, b { write-quorum = 2 } }");
        String other = canonical("murmur.namespaces { b {}, a { durability = os, conflict = siblings } }");
        assertEquals(one, other);
        assertTrue(one.startsWith("default{write-owners=2,"), one);
        assertNotEquals(one, canonical("murmur.namespaces { a { durability = os }, b { write-quorum = 3 } }"));
    }

    @Test
    void termsDoNotDependOnOrderOfNodes() throws Exception {
        assertEquals(
                Configurations.read("").cluster(),
                Configurations.read("murmur.cluster.nodes = [\"c=10.0.0.3:7355\", \"b=10.0.0.2:7355\","
                                + " \"a=10.0.0.1:7355\"]")
                        .cluster());
    }

    @Test
    void warnsOfQuorumsThatWeakenGuarantees() throws Exception {
        List<String> warnings = Configurations.read("""
            murmur.namespaces { cache { write-quorum = 1, read-quorum = 1 }, log { write-quorum = 1, read-quorum = 3 } }
            """).warnings();
        assertEquals(4, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().startsWith("murmur.namespaces.cache: a read may miss a write"));
        assertTrue(warnings.getFirst().endsWith("(replicas 3, write-quorum 1, read-quorum 1)"), warnings.getFirst());
        assertTrue(warnings.get(1).startsWith("murmur.namespaces.cache: a plain SET or DEL may fail"));
        assertTrue(warnings.get(2).startsWith("murmur.namespaces.cache: a later read may show"));
        assertTrue(warnings.get(3).startsWith("murmur.namespaces.log: a plain SET or DEL may fail"));
    }

    @Test
    void formsClusterWithoutExcludedNodes() throws Exception {
        NodeSettings settings = Configurations.read("murmur.cluster { dangerously-form-without = [a], replicas = 2 }");
        assertEquals(List.of("b", "c"), settings.cluster().terms().members());
    }

    private static String canonical(String change) throws Exception {
        return Configurations.read(change).cluster().terms().settings();
    }

    private static Key key(String text) {
        return Key.of(text);
    }
}
