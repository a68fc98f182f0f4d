package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.machine.Value;
import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests that a connection behaves as if its commands ran one after the other, although their results arrive from
/// other threads in any order.
class PipelineOrderTest {

    @Test
    void repliesInRequestOrder() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            HeldOperations held = new HeldOperations(ServerFixture.memory());
            try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                    RawClient client = fixture.connect();
                    Releaser releaser = new Releaser(held, seed)) {
                Random random = new Random(seed);
                Map<String, String> model = new TreeMap<>();
                StringBuilder pipeline = new StringBuilder();
                List<String> expected = new ArrayList<>();
                for (int i = 0; i < 400; i++) {
                    append(pipeline, random, model, expected, i);
                }
                client.sendBytes(pipeline.toString().getBytes(StandardCharsets.ISO_8859_1));
                for (int i = 0; i < expected.size(); i++) {
                    assertEquals(expected.get(i), client.read(), "seed " + seed + ", command " + i);
                }
                assertTrue(releaser.hasWorked());
            }
        }
    }

    private static void append(
            StringBuilder pipeline, Random random, Map<String, String> model, List<String> expected, int i) {
        String key = "k" + random.nextInt(5);
        switch (random.nextInt(8)) {
            case 0, 1 -> {
                pipeline.append(RawClient.command(List.of("SET", key, "v" + i)));
                model.put(key, "v" + i);
                expected.add("OK");
            }
            case 2, 6 -> {
                pipeline.append(RawClient.command(List.of("DEL", key)));
                expected.add(model.remove(key) == null ? "0" : "1");
            }
            case 3 -> {
                pipeline.append(RawClient.command(List.of("PING")));
                expected.add("PONG");
            }
            case 4 -> {
                pipeline.append(RawClient.command(List.of("MSET", key, "old", "k0", "a" + i, key, "b" + i)));
                model.put("k0", "a" + i);
                model.put(key, "b" + i);
                expected.add("OK");
            }
            case 5 -> {
                pipeline.append(restore(key, "r" + i));
                expected.add(
                        model.putIfAbsent(key, "r" + i) == null ? "OK" : "-BUSYKEY Target key name already exists.");
            }
            default -> {
                pipeline.append(RawClient.command(List.of("MGET", key, "k0")));
                expected.add(
                        List.of(shown(model.get(key)), shown(model.get("k0"))).toString());
            }
        }
    }

    /// Returns a `RESTORE` of a string, with one character for each byte.
    private static String restore(String key, String value) {
        String payload = new String(DumpWriter.write(new Content.Text(Value.of(value))), StandardCharsets.ISO_8859_1);
        return "*4\r\n$7\r\nRESTORE\r\n$%d\r\n%s\r\n$1\r\n0\r\n$%d\r\n%s\r\n"
                .formatted(key.length(), key, payload.length(), payload);
    }

    @Test
    void overlapsRestoresOfDifferentKeys() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient client = fixture.connect()) {
            String pipeline = restore("a", "1") + restore("a", "2") + restore("b", "3") + restore("c", "4");
            client.sendBytes(pipeline.getBytes(StandardCharsets.ISO_8859_1));
            await("one read of each key", () -> held.waiting() == 3);
            try (Releaser _ = new Releaser(held, 1)) {
                assertEquals("OK", client.read());
                assertTrue(client.read().contains("BUSYKEY"));
                assertEquals(List.of("OK", "OK"), List.of(client.read(), client.read()));
            }
            assertEquals(3, held.mostHeld());
        }
    }

    private static String shown(@Nullable String value) {
        return value == null ? "nil" : '"' + value + '"';
    }

    @Test
    void listingWaitsForEarlierCommands() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient client = fixture.connect();
                Releaser _ = new Releaser(held, 1)) {
            client.send(RawClient.command(List.of("MSET", "a", "1", "b", "2"))
                    + RawClient.command(List.of("DBSIZE"))
                    + RawClient.command(List.of("DEL", "a"))
                    + RawClient.command(List.of("SCAN", "0", "COUNT", "100")));
            assertEquals("OK", client.read());
            assertEquals("2", client.read());
            assertEquals("1", client.read());
            assertEquals("[\"0\", [\"b\"]]", client.read());
        }
    }

    @Test
    void runsReadsOfOneKeyConcurrentlyAndWritesExclusively() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("GET", "k")).repeat(3)
                    + RawClient.command(List.of("SET", "k", "1"))
                    + RawClient.command(List.of("GET", "k")).repeat(2)
                    + RawClient.command(List.of("GET", "other")));
            await("three reads of k and one of other", () -> held.waiting() == 4);
            // Release only these four operations. The write may start while the last of them are still held.
            for (int i = 0; i < 4; i++) {
                assertTrue(held.releaseOldest());
            }
            await("the write alone", () -> held.waiting() == 1);
            assertTrue(held.releaseOldest());
            await("the reads after it", () -> held.waiting() == 2);
        }
    }

    @Test
    void laterReadOfKeyIsNotOlderThanEarlierOne() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient reader = fixture.connect();
                RawClient writer = fixture.connect()) {
            reader.send(RawClient.command(List.of("GET", "k")).repeat(2));
            await("both reads", () -> held.waiting() == 2);
            assertTrue(held.releaseNewest());
            writer.send(RawClient.command(List.of("SET", "k", "new")));
            await("the write", () -> held.waiting() == 2);
            assertTrue(held.releaseNewest());
            assertEquals("OK", writer.read());
            assertTrue(held.releaseOldest());
            assertEquals(List.of("\"new\"", "\"new\""), List.of(reader.read(), reader.read()));
        }
    }

    /// Releases held operations in random order, on its own thread.
    private static final class Releaser implements AutoCloseable {

        private final AtomicBoolean stops = new AtomicBoolean();
        private final AtomicBoolean worked = new AtomicBoolean();
        private final Thread thread;

        Releaser(HeldOperations held, long seed) {
            Random random = new Random(seed);
            thread = Thread.ofPlatform().start(() -> {
                while (!stops.get()) {
                    await("an operation is held", () -> stops.get() || held.waiting() > 0);
                    if (held.release(random)) {
                        worked.set(true);
                    }
                }
            });
        }

        boolean hasWorked() {
            return worked.get();
        }

        @Override
        public void close() {
            stops.set(true);
            await("the releaser", () -> !thread.isAlive());
        }
    }
}
