package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.resp.Reply;
import io.murmur.testing.Tier;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Changes and grows leaderless collections that a release stored as whole objects. In the full tier, they exceed that
/// release's limit.
final class ReleasedCollections {

    private static final int ADDED = Tier.choose(1_500, 10_500);
    private static final int PER_COMMAND = 1_500;

    /// In a command, `@` stands for the key. In an element, `#` stands for a number.
    private record Commands(String read, String add, String element, String remove, boolean hasValues) {}

    private ReleasedCollections() {}

    /// Uses the keys `set`, `hash` and `scores` after the prefix.
    static void assertGrow(int port, String prefix) throws IOException {
        try (RedisConnection client = Dialogue.connect(port)) {
            // Without a session, a slow read in `passive` can be answered by a replica that lacks the latest writes.
            assertEquals("OK\n", Dialogue.ask(client, "KV.SESSION BEGIN"));
            assertGrows(client, prefix + "set", new Commands("SMEMBERS @", "SADD", " new-#", "SREM", false));
            assertGrows(client, prefix + "hash", new Commands("HGETALL @", "HSET", " new-# #", "HDEL", true));
            assertGrows(
                    client,
                    prefix + "scores",
                    new Commands("ZRANGE @ 0 -1 WITHSCORES", "ZADD", " # new-#", "ZREM", true));
        }
    }

    private static void assertGrows(RedisConnection client, String key, Commands commands) throws IOException {
        Map<String, String> expected = read(client, key, commands);
        String old = expected.keySet().iterator().next();
        assertFalse(old.isEmpty(), key + " has no elements");
        for (int from = 0; from < ADDED; from += PER_COMMAND) {
            StringBuilder command = new StringBuilder(commands.add() + " " + key);
            for (int number = from; number < from + PER_COMMAND; number++) {
                command.append(commands.element().replace("#", Integer.toString(number)));
                expected.put("new-" + number, commands.hasValues() ? Integer.toString(number) : "");
            }
            assertEquals(PER_COMMAND + "\n", Dialogue.ask(client, command.toString()), key);
        }
        assertEquals("1\n", Dialogue.ask(client, commands.remove() + " " + key + " " + old), key);
        expected.remove(old);
        assertEquals(expected, read(client, key, commands), key);
    }

    private static Map<String, String> read(RedisConnection client, String key, Commands commands) throws IOException {
        Reply reply = client.call(commands.read().replace("@", key).split(" ", -1));
        assertInstanceOf(Reply.Array.class, reply, () -> key + ": " + reply);
        List<String> lines = Dialogue.textOf(reply).lines().toList();
        Map<String, String> elements = new HashMap<>();
        for (int index = 0; index < lines.size(); index += commands.hasValues() ? 2 : 1) {
            elements.put(lines.get(index), commands.hasValues() ? lines.get(index + 1) : "");
        }
        return elements;
    }
}
