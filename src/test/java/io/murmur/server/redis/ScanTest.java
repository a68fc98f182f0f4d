package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests that `SCAN` on all nodes lists every key once, for any page size and while nodes become unreachable.
@Execution(ExecutionMode.CONCURRENT)
class ScanTest {

    private static final int KEYS = 700;

    @Test
    void listsEveryKeyOnceOverAllNodes() throws IOException {
        for (String count : List.of("1", "7", "100", "100000")) {
            try (ServerFixture fixture = filled()) {
                List<String> listed = new ArrayList<>();
                for (int node = 0; node < 3; node++) {
                    listed.addAll(scan(fixture, node, "COUNT", count));
                }
                assertEquals(KEYS, listed.size(), "with pages of " + count);
                assertEquals(KEYS, new TreeSet<>(listed).size(), "with pages of " + count);
            }
        }
    }

    @Test
    void listsKeysOfUnreachableNodes() throws IOException {
        try (ServerFixture fixture = filled();
                RawClient client = fixture.connect()) {
            int before = scan(fixture, 0).size();
            assertEquals(Integer.toString(before), client.ask("DBSIZE"));
            fixture.reach(List.of(1));
            int after = scan(fixture, 0).size();
            assertTrue(after == before, "node 3 is next in line for the partitions of node 2");
            fixture.reach(List.of(1, 2));
            assertEquals(KEYS, scan(fixture, 0).size());
            assertEquals(Integer.toString(KEYS), client.ask("DBSIZE"));
        }
    }

    @Test
    void cursorSurvivesChangeOfReachability() throws IOException {
        try (ServerFixture fixture = filled();
                RawClient client = fixture.connect()) {
            TreeSet<String> mine = new TreeSet<>(scan(fixture, 0));
            TreeSet<String> seen = new TreeSet<>();
            String cursor = "0";
            int page = 0;
            do {
                fixture.reach(page++ % 2 == 0 ? List.of(1, 2) : List.of());
                cursor = addPage(seen, client.ask("SCAN", cursor, "COUNT", "5"));
            } while (!cursor.equals("0"));
            assertTrue(seen.containsAll(mine), "lost keys that were this node's all the time");
        }
    }

    /// A client may switch to another port in the middle of a scan, because of a load balancer or because its node
    /// died. The client must still get every key, although the ports list different keys.
    @Test
    void listsEveryKeyWhereverScanIsContinued() throws IOException {
        try (ServerFixture fixture = filled()) {
            List<Integer> ports = new ArrayList<>();
            for (int node = 0; node < 3; node++) {
                ports.add(fixture.server(node).port());
                ports.add(fixture.server(node).singlePort());
            }
            for (int seed = 0; seed < Tier.choose(12, 60); seed++) {
                assertEquals(KEYS, scanAtChangingPorts(fixture, ports, new Random(seed)), "seed " + seed);
            }
        }
    }

    private static int scanAtChangingPorts(ServerFixture fixture, List<Integer> ports, Random random)
            throws IOException {
        int first = ports.get(random.nextInt(ports.size()));
        List<Integer> others = ports.stream().filter(port -> port != first).toList();
        int pagesAtFirst = 1 + random.nextInt(12);
        TreeSet<String> seen = new TreeSet<>();
        String cursor = "0";
        int page = 0;
        do {
            List<Integer> next = page < pagesAtFirst ? List.of(first) : page == pagesAtFirst ? others : ports;
            fixture.reach(random.nextInt(4) == 0 ? List.of(random.nextInt(3)) : List.of());
            try (RawClient client = new RawClient(next.get(random.nextInt(next.size())))) {
                cursor = addPage(seen, client.ask("SCAN", cursor, "COUNT", "9"));
            }
            page++;
        } while (!cursor.equals("0"));
        return seen.size();
    }

    /// A node takes over slots of another node, or gives them back. A scan must cover the same keys until it ends.
    /// Otherwise a client that scans one node after the other would miss some keys.
    @Test
    void scanKeepsItsSlotsWhileReachabilityChanges() throws IOException {
        for (List<Integer> atFirst : List.of(List.<Integer>of(), List.of(2), List.of(1))) {
            try (ServerFixture fixture = filled();
                    RawClient client = fixture.connect()) {
                fixture.reach(atFirst);
                List<String> share = scan(fixture, 0);
                List<String> seen = new ArrayList<>();
                String cursor = addPage(seen, client.ask("SCAN", "0", "COUNT", "5"));
                fixture.reach(atFirst.isEmpty() ? List.of(2) : List.of());
                while (!cursor.equals("0")) {
                    cursor = addPage(seen, client.ask("SCAN", cursor, "COUNT", "5"));
                }
                assertEquals(share, seen, atFirst + " were unreachable at first");
            }
        }
    }

    @Test
    void matchesPatternsAndTypes() throws IOException {
        try (ServerFixture fixture = filled()) {
            fixture.reach(List.of(1, 2));
            assertEquals(11, scan(fixture, 0, "MATCH", "key:69?", "COUNT", "50").size() + 1);
            assertEquals(KEYS, scan(fixture, 0, "TYPE", "string").size());
            assertEquals(0, scan(fixture, 0, "TYPE", "hash").size());
            assertEquals(0, scan(fixture, 0, "TYPE", "stream").size());
            try (RawClient client = fixture.connect()) {
                assertEquals("1", client.ask("HSET", "hash:1", "f", "v"));
                assertEquals("1", client.ask("HSET", "hash:2", "f", "v"));
                assertEquals("1", client.ask("ZADD", "zset:1", "1", "m"));
                assertEquals("1", client.ask("SADD", "key:set", "m"));
            }
            assertEquals(new TreeSet<>(List.of("hash:1", "hash:2")), new TreeSet<>(scan(fixture, 0, "TYPE", "HASH")));
            assertEquals(List.of("zset:1"), scan(fixture, 0, "TYPE", "zset", "COUNT", "1000"));
            assertEquals(List.of("key:set"), scan(fixture, 0, "MATCH", "key:*", "TYPE", "set"));
            assertEquals(
                    KEYS, scan(fixture, 0, "TYPE", "string", "COUNT", "1000").size());
            assertEquals(KEYS + 4, scan(fixture, 0).size());
        }
    }

    @Test
    void failsWhenTypesOfKeysCannotBeRead() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory);
                RawClient client = fixture.connect()) {
            assertEquals("OK", client.ask("SET", "k", "v"));
            assertEquals("OK", client.ask("CLIENT", "SETINFO", "LIB-NAME", "test"));
            memory.fail(Failure.TRY_AGAIN, ClientOperation.Get.class::isInstance);
            assertTrue(client.ask("SCAN", "0", "TYPE", "string").startsWith("-TRYAGAIN "));
            assertEquals("[\"0\", [\"k\"]]", client.ask("SCAN", "0"));
        }
    }

    /// A client whose page failed continues with the same cursor. Here each page fails twice before it
    /// succeeds.
    @Test
    void cursorStaysValidAfterFailedPage() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory, 3);
                RawClient client = fixture.connect()) {
            fixture.reach(List.of(1, 2));
            assertEquals("OK", client.ask("CLIENT", "SETINFO", "LIB-NAME", "test"));
            for (int number = 0; number < 40; number++) {
                assertEquals("OK", client.ask("SET", "key:" + number, "v"));
            }
            List<String> seen = new ArrayList<>();
            String cursor = "0";
            do {
                memory.fail(Failure.TOO_FEW_OWNERS, ClientOperation.List.class::isInstance);
                assertTrue(client.ask("SCAN", cursor, "COUNT", "3").startsWith("-CLUSTERDOWN "));
                memory.fail(Failure.TRY_AGAIN, ClientOperation.List.class::isInstance);
                assertTrue(client.ask("SCAN", cursor, "COUNT", "3").startsWith("-TRYAGAIN "));
                memory.fail(Failure.TRY_AGAIN, _ -> false);
                cursor = addPage(seen, client.ask("SCAN", cursor, "COUNT", "3"));
            } while (!cursor.equals("0"));
            assertEquals(40, seen.size());
            assertEquals(40, new TreeSet<>(seen).size());
        }
    }

    /// phpredis 5.3 sends no `HELLO` and does not read an error reply to `SCAN`. After such an error it would match
    /// later replies to the wrong commands.
    @Test
    void clientThatMayNotReadErrorsGetsEmptyPage() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory);
                RawClient client = fixture.connect()) {
            assertEquals("OK", client.ask("SET", "k", "v"));
            assertEquals("1", client.ask("HSET", "h", "f", "v"));
            assertTrue(client.ask("HSCAN", "k", "0").startsWith("-WRONGTYPE "));
            assertEquals("-ERR invalid cursor", client.ask("SCAN", "x"));
            memory.fail(Failure.TOO_FEW_OWNERS, _ -> true);
            assertTrue(client.ask("GET", "k").startsWith("-CLUSTERDOWN "));
            assertEquals("[\"1\", []]", client.ask("SCAN", "0"));
            assertEquals("[\"1\", []]", client.ask("HSCAN", "h", "0"));
            assertEquals("[\"7\", []]", client.ask("SSCAN", "s", "7"));
            memory.fail(Failure.TRY_AGAIN, _ -> false);
            assertEquals("[\"0\", [\"f\", \"v\"]]", client.ask("HSCAN", "h", "1"));
            assertTrue(client.ask("SCAN", "1").startsWith("[\"0\", ["));
        }
    }

    /// The hashes of several keys may be equal in all the bits that a cursor holds. `SCAN` must neither skip such
    /// keys nor list them forever. Here one partition has 40 such keys.
    @Test
    void advancesPastKeysWithSameHash() throws IOException {
        List<Key> keys = new ArrayList<>();
        for (int i = 0; keys.size() < 40; i++) {
            Key key = Key.of("crowd" + i);
            if (ServerFixture.PARTITIONS.of(key) == 3) {
                keys.add(key);
            }
        }
        ClientOperations crowded = (operation, _, receiver) -> {
            if (operation instanceof ClientOperation.List list && list.partition() == 3) {
                int from = (int) list.fromHash();
                boolean last = from + list.limit() >= keys.size();
                int to = Math.min(keys.size(), from + list.limit());
                receiver.onOutcome(new Outcome.Listed(keys.subList(from, to), to, last), null);
            } else {
                receiver.onOutcome(new Outcome.Listed(List.of(), 0, true), null);
            }
        };
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), crowded)) {
            assertEquals(40, new TreeSet<>(scan(fixture, 0, "COUNT", "3")).size());
        }
    }

    private static ServerFixture filled() throws IOException {
        ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
        try (RawClient client = fixture.connect()) {
            for (int i = 0; i < KEYS; i++) {
                client.send(RawClient.command(List.of("SET", "key:" + i, "v")));
            }
            for (int i = 0; i < KEYS; i++) {
                assertEquals("OK", client.read());
            }
        }
        return fixture;
    }

    private static List<String> scan(ServerFixture fixture, int node, String... options) throws IOException {
        List<String> keys = new ArrayList<>();
        try (RawClient client = new RawClient(fixture.server(node).port())) {
            String cursor = "0";
            do {
                List<String> words = new ArrayList<>(List.of("SCAN", cursor));
                words.addAll(List.of(options));
                cursor = addPage(keys, client.ask(words.toArray(String[]::new)));
            } while (!cursor.equals("0"));
        }
        return keys;
    }

    /// Adds the keys of the reply `["cursor", ["key", ...]]` to `keys`, and returns the cursor.
    private static String addPage(Collection<String> keys, String shown) {
        String[] words = shown.split("[\\[\\]\", ]+", -1);
        for (int i = 2; i < words.length - 1; i++) {
            keys.add(words[i]);
        }
        return words[1];
    }
}
