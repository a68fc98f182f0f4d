package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Value;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Tests commands that work on all keys. On the plain port they cover the whole keyspace. On the cluster port they
/// cover only this node's part.
class KeyspaceTest {

    private static final int KEYS = 700;

    private static ServerFixture filled(MemoryOperations memory) throws IOException {
        ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory, 3);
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

    private static RawClient single(ServerFixture fixture, int node) throws IOException {
        return new RawClient(fixture.server(node).singlePort());
    }

    private static Set<String> words(String shown) {
        TreeSet<String> words = new TreeSet<>(List.of(shown.split("[\\[\\]\", ]+")));
        words.remove("");
        return words;
    }

    /// Clients send `INFO` whenever they connect, and dashboards send it every second.
    @Test
    void infoReadsLargeValuesOnlyOnce() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        AtomicInteger reads = new AtomicInteger();
        ClientOperations counted = (operation, timeoutMillis, receiver) -> {
            reads.addAndGet(operation instanceof ClientOperation.Get ? 1 : 0);
            memory.submit(operation, timeoutMillis, receiver);
        };
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), counted, 1);
                RawClient client = single(fixture, 0)) {
            for (int i = 0; i < 30; i++) {
                assertEquals("OK", client.ask("SETEX", "page:" + i, "1000", "x".repeat(200_000)));
            }
            String line = client.ask("INFO", "keyspace");
            assertTrue(line.contains("db0:keys=30,expires=30,"), line);
            assertEquals(8, reads.get());
            assertTrue(client.ask("INFO").contains("db0:keys=30,expires=30,"));
            assertEquals(8, reads.get());
        }
    }

    /// A load balancer may send each command to a different node. This test therefore sends requests to the three
    /// nodes in turn, and one node is unreachable for every fourth page.
    @Test
    void scanCanContinueOnAnyNode() throws IOException {
        try (ServerFixture fixture = filled(ServerFixture.memory());
                RawClient first = single(fixture, 0);
                RawClient second = single(fixture, 1);
                RawClient third = single(fixture, 2)) {
            List<RawClient> clients = List.of(first, second, third);
            TreeSet<String> seen = new TreeSet<>();
            String cursor = "0";
            int page = 0;
            int listed = 0;
            do {
                fixture.reach(page % 4 == 0 ? List.of(1) : List.of());
                String answer = clients.get(page % 3).ask("SCAN", cursor);
                cursor = answer.split("\"", -1)[1];
                Set<String> keys = words(answer);
                keys.remove(cursor);
                listed += keys.size();
                seen.addAll(keys);
                page++;
            } while (!cursor.equals("0"));
            assertEquals(KEYS, seen.size());
            assertEquals(KEYS, listed);
            assertEquals(Integer.toString(KEYS), third.ask("DBSIZE"));
        }
    }

    @Test
    void keysListsAllOrOwnKeysDependingOnPort() throws IOException {
        try (ServerFixture fixture = filled(ServerFixture.memory());
                RawClient client = single(fixture, 1)) {
            assertEquals(KEYS, words(client.ask("KEYS", "*")).size());
            assertEquals(10, words(client.ask("KEYS", "key:69?")).size());
            assertEquals("[]", client.ask("KEYS", "none"));
            TreeSet<String> together = new TreeSet<>();
            int sum = 0;
            for (int node = 0; node < 3; node++) {
                try (RawClient own = new RawClient(fixture.server(node).port())) {
                    Set<String> part = words(own.ask("KEYS", "*"));
                    assertEquals(Integer.toString(part.size()), own.ask("DBSIZE"));
                    sum += part.size();
                    together.addAll(part);
                }
            }
            assertEquals(KEYS, sum);
            assertEquals(KEYS, together.size());
        }
    }

    @Test
    void keysSuggestsScanWhenItTakesTooLong() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = filled(memory);
                RawClient client = single(fixture, 0)) {
            memory.fail(Failure.TRY_AGAIN, ClientOperation.List.class::isInstance);
            assertTrue(client.ask("KEYS", "*").contains("SCAN"));
            memory.fail(Failure.TOO_FEW_OWNERS, ClientOperation.List.class::isInstance);
            assertTrue(client.ask("KEYS", "*").startsWith("-CLUSTERDOWN "));
        }
    }

    /// Draws one of 5 keys 1000 times. A fair draw yields a key less than 120 or more than 280 times about once
    /// in 10^9 runs.
    @Test
    void randomKeyDrawsFewKeysEvenly() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = single(fixture, 0)) {
            assertEquals("nil", client.ask("RANDOMKEY"));
            for (int i = 0; i < 5; i++) {
                assertEquals("OK", client.ask("SET", "k" + i, "v"));
            }
            TreeMap<String, Integer> drawn = new TreeMap<>();
            for (int i = 0; i < 1000; i++) {
                drawn.merge(client.ask("RANDOMKEY"), 1, Integer::sum);
            }
            assertEquals(5, drawn.size());
            assertTrue(drawn.values().stream().allMatch(times -> times > 120 && times < 280), drawn.toString());
        }
    }

    @Test
    void flushDeletesAllOrOwnKeysDependingOnPort() throws IOException {
        try (ServerFixture fixture = filled(ServerFixture.memory());
                RawClient own = fixture.connect();
                RawClient client = single(fixture, 2)) {
            int part = Integer.parseInt(own.ask("DBSIZE"));
            assertEquals("OK", own.ask("FLUSHDB"));
            assertEquals(Integer.toString(KEYS - part), client.ask("DBSIZE"));
            assertEquals("OK", client.ask("FLUSHALL", "ASYNC"));
            assertEquals("0", client.ask("DBSIZE"));
            assertEquals("OK", client.ask("FLUSHALL"));
            assertEquals("-ERR syntax error", client.ask("FLUSHALL", "NOW"));
        }
    }

    @Test
    void expiredKeysNeitherHideOtherDatabasesNorOutliveAFlush() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = single(fixture, 0)) {
            assertEquals("OK", client.ask("SET", "kept", "v"));
            assertEquals("OK", client.ask("SELECT", "1"));
            assertEquals("OK", client.ask("SET", "code", "v", "PX", "1"));
            await("the key has expired", () -> client.ask("EXISTS", "code").equals("0"));
            assertEquals("1", client.ask("DBSIZE"));
            String info = client.ask("INFO", "keyspace");
            assertTrue(info.contains("db0:keys=1,") && !info.contains("db1"), info);
            assertEquals("OK", client.ask("FLUSHDB"));
            assertEquals("0", client.ask("DBSIZE"));
        }
    }

    /// Under last-writer-wins, a delete hides an earlier value that its context does not cover.
    @Test
    void flushDeletesHiddenValues() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = single(fixture, 0)) {
            String context = client.ask("KV.SET", "last:key", "seen").replace("\"", "");
            assertEquals("OK", client.ask("SET", "last:key", "unseen"));
            client.ask("KV.DEL", "last:key", "CONTEXT", context);
            assertEquals("0", client.ask("EXISTS", "last:key"));
            assertEquals("1", client.ask("DBSIZE"));
            assertEquals("OK", client.ask("FLUSHDB"));
            assertEquals("0", client.ask("DBSIZE"));
        }
    }

    /// A flush must not delete a write that it has not read. Here a write arrives after the flush has read the key
    /// and before it deletes the key.
    @Test
    void flushKeepsConcurrentWrites() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        AtomicBoolean isWritten = new AtomicBoolean();
        try (ServerFixture fixture =
                        new ServerFixture(RedisServerSettings.loopback(), (operation, millis, receiver) -> {
                            if (operation instanceof ClientOperation.Put put
                                    && put.past() != null
                                    && isWritten.compareAndSet(false, true)) {
                                memory.submit(overwriteOf(put), millis, (_, _) -> {});
                            }
                            memory.submit(operation, millis, receiver);
                        });
                RawClient client = single(fixture, 0)) {
            assertEquals("OK", client.ask("MSET", "a", "1", "b", "1", "c", "1"));
            assertEquals("OK", client.ask("FLUSHALL"));
            assertTrue(isWritten.get());
            assertEquals("1", client.ask("DBSIZE"));
            assertTrue(
                    client.ask("GET", client.ask("RANDOMKEY").replace("\"", "")).contains("new"));
        }
    }

    private static ClientOperation overwriteOf(ClientOperation.Put delete) {
        Mutation mutation = Mutation.of(Value.of("new"), Lifetime.PLAIN);
        return new ClientOperation.Put(delete.key(), mutation, null, new OperationId(99, 1), AttemptCount.ONLY, 0);
    }

    @Test
    void failedFlushReportsNumberOfDeletedKeys() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = filled(memory);
                RawClient client = single(fixture, 0)) {
            memory.fail(
                    Failure.TOO_FEW_OWNERS,
                    operation -> operation instanceof ClientOperation.List list && list.partition() == 3);
            String answer = client.ask("FLUSHALL");
            memory.fail(Failure.TRY_AGAIN, _ -> false);
            int left = Integer.parseInt(client.ask("DBSIZE"));
            assertTrue(left > 0 && left < KEYS / 4, "left " + left);
            assertTrue(answer.startsWith("-UNKNOWN " + (KEYS - left) + " keys were deleted"), answer);
            assertTrue(answer.contains("CLUSTERDOWN"), answer);
            assertEquals("OK", client.ask("FLUSHALL"));
            assertEquals("0", client.ask("DBSIZE"));
            memory.fail(Failure.DISK_FULL, ClientOperation.Put.class::isInstance);
            assertEquals("OK", client.ask("FLUSHALL"));
        }
    }
}
