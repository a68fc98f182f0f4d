package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.BadSettings;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that a member of a formed cluster uses the settings that were agreed at bootstrap, and reports which of its
/// own settings have no effect.
class AgreedSettingsTest {

    private static final String AGREED = """
        murmur.namespaces {
          default { protocol = passive, write-quorum = 1 }
          carts { protocol = active, write-quorum = 2, sloppy = on, conflict = last-writer }
        }
        """;

    private static FormedCluster formed(ClusterTerms terms) {
        return FormedCluster.firstEpoch(
                new ClusterId(1, 2),
                terms,
                List.of(
                        new FormedCluster.Member("a", new NodeId(1)),
                        new FormedCluster.Member("b", new NodeId(2)),
                        new FormedCluster.Member("c", new NodeId(3))));
    }

    private static AgreedSettings agreed(String changed) throws BadSettings {
        return AgreedSettings.of(
                Configurations.read(changed).cluster().terms(),
                "a",
                formed(Configurations.read(AGREED).cluster().terms()));
    }

    @Test
    void readsBackAgreedSettings() throws Exception {
        var configured = Configurations.read(AGREED).namespaces();
        var agreed = agreed(AGREED);
        assertEquals(configured.defaultNamespace(), agreed.namespaces().defaultNamespace());
        assertEquals(configured.named(), agreed.namespaces().named());
        assertEquals(List.of(), agreed.overruled());
    }

    @Test
    void addedNamespaceUsesDefaultSettings() throws Exception {
        var agreed = agreed(AGREED + "murmur.namespaces.users.read-quorum = 3");
        assertEquals(1, agreed.namespaces().named().size());
        assertEquals(
                List.of("murmur.namespaces.users has no effect, since the cluster does not have it: its keys use"
                        + " murmur.namespaces.default"),
                agreed.overruled());
    }

    @Test
    void keepsAgreedSettingsThatWereChangedOrRemoved() throws Exception {
        var agreed = agreed("""
            murmur.namespaces.default { protocol = passive, write-quorum = 1, read-quorum = 3 }
            murmur.cluster { partitions = 16, nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "d=10.0.0.4:7355"] }
            """);
        assertEquals(
                List.of(
                        "murmur.cluster.nodes does not name c, which is a member of the cluster: this node cannot"
                                + " reach it until it is named again",
                        "murmur.cluster.nodes names d, which is not a member of the cluster: it is not contacted"
                                + " unless it joins",
                        "murmur.cluster.partitions is 16 in this node's configuration, but stays 256, the value that"
                                + " the cluster has agreed on",
                        "murmur.namespaces.carts is not in this node's configuration, but stays in effect, since the"
                                + " cluster was formed with it",
                        "murmur.namespaces.default.read-quorum is 3 in this node's configuration, but stays 2, the"
                                + " value that the cluster has agreed on"),
                agreed.overruled());
        assertEquals(2, agreed.namespaces().defaultNamespace().readQuorum());
    }

    @Test
    void refusesSettingsOfALaterVersion() throws Exception {
        ClusterTerms terms = Configurations.read("").cluster().terms();
        ClusterTerms later = new ClusterTerms(
                terms.nodes(),
                List.of(),
                3,
                256,
                terms.settings().replace("durability=fsync", "durability=fsync,moons=2"));
        var refused = assertThrows(BadSettings.class, () -> AgreedSettings.of(terms, "a", formed(later)));
        assertTrue(refused.getMessage().contains("murmur.namespaces.default.moons, which this version does not know"));
    }

    @Test
    void warnsOfARemovedNamespaceThatTheFileStillNames() throws Exception {
        ClusterTerms terms = Configurations.read(AGREED).cluster().terms();
        FormedCluster first = formed(terms);
        var later = new FormedCluster(
                first.cluster(),
                terms,
                first.members(),
                first.partitionMap(),
                ClusterRules.withoutNamespace(first.rules(), "carts"),
                first.stewards(),
                first.lost(),
                first.planning(),
                first.placement(),
                first.functions(),
                Links.NONE);
        var agreed = AgreedSettings.of(terms, "a", later);
        assertEquals(List.of(), agreed.namespaces().named());
        assertEquals(
                List.of("murmur.namespaces.carts has no effect, since a plan has removed that namespace. Delete it"
                        + " from the configuration, or murmur plan apply adds it again"),
                agreed.overruled());
    }
}
