package io.murmur.cluster.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespacesTest {

    private static Key in(int database, String name) {
        return Key.inDatabase(database, name.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aKeyHasTheSameNamespaceInEachDatabase() {
        Namespace fallback = TestNamespace.active("default", 2, 2);
        Namespace cache = TestNamespace.passive("cache", 1);
        Namespaces namespaces = new Namespaces(fallback, List.of(cache));
        for (int database = 0; database < Key.DATABASES; database++) {
            assertEquals(cache, namespaces.of(in(database, "cache:1")));
            assertEquals(cache, namespaces.of(in(database, "cache:")));
            assertEquals(fallback, namespaces.of(in(database, "cache")));
            assertEquals(fallback, namespaces.of(in(database, "caches:1")));
        }
    }

    /// The default namespace has W = R = 3.
    @ParameterizedTest
    @CsvSource({"3, 3, 3", "3, 2, 2", "2, 3, 2", "4, 4, 3", "3, 1, 3", "1, 2, 1"})
    void refillQuorumIsTheSmallestQuorumExceptForReadsOfOneReplica(int writeQuorum, int readQuorum, int expected) {
        Namespace other = TestNamespace.active("other", writeQuorum, readQuorum);
        assertEquals(expected, new Namespaces(TestNamespace.active("default", 3, 3), List.of(other)).refillQuorum());
    }

    @Test
    void scriptsWithoutKeysRunInTheFirstRaftNamespace() {
        Namespace leaderless = TestNamespace.active("default", 2, 2);
        List<Namespace> named = List.of(TestNamespace.passive("cache", 1), Namespace.raft("jobs", 2, false));
        assertEquals(-1, new Namespaces(leaderless, List.of()).indexOfFirstRaft());
        assertEquals(2, new Namespaces(leaderless, named).indexOfFirstRaft());
        assertEquals(0, new Namespaces(Namespace.raft("default", 2, false), named).indexOfFirstRaft());
    }
}
