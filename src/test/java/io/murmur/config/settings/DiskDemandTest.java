package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.config.BadSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how much disk space the limits need on a node that has half of the partitions.
final class DiskDemandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        namespaces { a.size-max = 4G, b.size-max = 6G } | 5
        namespaces.a.size-max = 4G, databases { 1.size-max = 2G, 2.size-max = 4G } | 3
        namespaces.default.size-max = 4G, databases.1.size-max = 20G | 2
        namespaces.a { protocol = raft, size-max = 4G } | 4
        namespaces.a { protocol = raft, together = off, size-max = 4G } | 2
        """)
    void warnsOnlyIfTheDiskIsSmallerThanTheNodesShare(String settings, long gibibytes) throws BadSettings {
        Namespaces namespaces =
                Configurations.read("murmur { " + settings + " }").namespaces();
        assertNull(DiskDemand.warningFor(namespaces, "a", 0.5, gibibytes << 30));
        assertNotNull(DiskDemand.warningFor(namespaces, "a", 0.5, (gibibytes << 30) - 1));
    }
}
