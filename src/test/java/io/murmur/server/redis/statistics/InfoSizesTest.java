package io.murmur.server.redis.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Room;
import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.Usage;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what `INFO` and `CONFIG` say about sizes and limits.
final class InfoSizesTest {

    private static final Namespaces PROTOCOLS = new Namespaces(
            TestNamespace.active("default", 1, 1),
            List.of(TestNamespace.passive("cache", 1), Namespace.raft("raft", 1, true), Namespace.paxos("paxos", 1)));

    private final FakeCapacities capacities = new FakeCapacities();

    @TempDir
    private Path folder = Path.of("");

    private RaftServer open(Namespaces namespaces) throws IOException {
        return new RaftServer(folder.resolve("node"), namespaces, capacities);
    }

    private static String field(RawClient client, String name) throws IOException {
        return client.ask("INFO", "memory", "stats", "sizes")
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    /// The default namespace has 600 bytes, of which 100 are in database 2. That database has 400 bytes.
    @ParameterizedTest
    @CsvSource(textBlock = """
        # namespace,          database,             policy,       maxmemory, used_memory
        1000, AUTO,           0,    AUTO,           noeviction,   1000, 600
        1000, EVICT,          0,    AUTO,           allkeys-lru,  1000, 600
        1000, EVICT_EXPIRING, 0,    AUTO,           volatile-lru, 1000, 600
        0,    AUTO,           500,  EVICT,          allkeys-lru,  500,  400
        0,    AUTO,           500,  AUTO,           noeviction,   500,  400
        0,    REFUSE,         500,  EVICT,          noeviction,   500,  400
        0,    EVICT_EXPIRING, 500,  EVICT,          volatile-lru, 500,  400
        1000, AUTO,           500,  EVICT,          noeviction,   500,  400
        1000, EVICT,          5000, EVICT_EXPIRING, allkeys-lru,  1000, 600
        """)
    void showsTheLimitOfTheDefaultNamespaceInTheSelectedDatabase(
            long namespaceMax,
            WhenFull ofNamespace,
            long databaseMax,
            WhenFull ofDatabase,
            String policy,
            String max,
            String used)
            throws IOException {
        capacities.set("default", 0, new Usage(5, 500), Counters.NONE, Room.FREE);
        capacities.set("default", 2, new Usage(1, 100), Counters.NONE, Room.FREE);
        capacities.set("cache", 2, new Usage(3, 300), Counters.NONE, Room.FREE);
        Namespace limited = PROTOCOLS.defaultNamespace().withLimit(new SizeLimit(namespaceMax, ofNamespace));
        try (RaftServer server = open(FakeCapacities.withDatabaseLimit(
                        new Namespaces(limited, PROTOCOLS.named()), 2, new SizeLimit(databaseMax, ofDatabase)));
                RawClient client = server.connect()) {
            assertEquals(Long.toString(namespaceMax), field(client, "maxmemory"));
            client.ask("SELECT", "2");
            assertEquals(policy, field(client, "maxmemory_policy"));
            assertEquals(max, field(client, "maxmemory"));
            assertEquals(used, field(client, "used_memory"));
            assertEquals(
                    "[\"maxmemory\", \"" + max + "\", \"maxmemory-policy\", \"" + policy + "\"]",
                    client.ask("CONFIG", "GET", "maxmemory*"));
        }
    }

    @Test
    void cacheBesideTheDefaultNamespaceLeavesItsPolicyAlone() throws IOException {
        capacities.set("cache", 0, new Usage(3, 300), new Counters(7, 0, 2, 1), Room.FREE);
        try (RaftServer server = open(FakeCapacities.EXAMPLE_SETTINGS);
                RawClient client = server.connect()) {
            assertEquals("noeviction", field(client, "maxmemory_policy"));
            assertEquals("0", field(client, "maxmemory"));
            assertEquals("7", field(client, "evicted_keys"));
            assertEquals(
                    "bytes=300,keys=3,size_max=104857600,when_full=evict,evicted=14,refused=0,hits=4,misses=2",
                    field(client, "namespace_cache"));
            String refusal = client.ask("CONFIG", "SET", "MAXMEMORY-policy", "allkeys-lru");
            assertTrue(refusal.contains("NOTSUPPORTED") && refusal.contains("size-max and when-full"), refusal);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "cache", "raft", "paxos"})
    void countsLookupsByNamespaceAndDatabase(String namespace) throws IOException {
        try (RaftServer server = open(PROTOCOLS);
                RawClient client = server.connect()) {
            client.ask("SET", namespace + ":a", "1");
            client.ask("GET", namespace + ":a");
            client.ask("SELECT", "5");
            client.ask("GET", namespace + ":a");
            client.ask("GET", namespace + ":b");
            assertLookups(client, "namespace_" + namespace, 1, 2);
            assertLookups(client, "database_0", 1, 0);
            assertLookups(client, "database_5", 0, 2);
        }
    }

    @Test
    void countsLookupsOfATransactionInTheirDatabases() throws IOException {
        try (RaftServer server = open(PROTOCOLS);
                RawClient client = server.connect()) {
            client.ask("SET", "raft:a", "1");
            for (String command :
                    "MULTI,SELECT 1,GET raft:a,SELECT 0,GET raft:a,SELECT 2,GET raft:a,SELECT 1,GET raft:b,EXEC"
                            .split(",", -1)) {
                client.ask(command.split(" ", -1));
            }
            assertLookups(client, "database_0", 1, 0);
            assertLookups(client, "database_1", 0, 2);
            assertLookups(client, "database_2", 0, 1);
            assertEquals("3", field(client, "keyspace_misses"));
        }
    }

    private static void assertLookups(RawClient client, String name, int hits, int misses) throws IOException {
        String line = field(client, name);
        assertTrue(line.endsWith(",hits=" + hits + ",misses=" + misses), name + ":" + line);
    }
}
