package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests clients with an outdated slot map. The map is from a time when the third of three nodes was unreachable, so
/// the clients contact only the other two nodes.
class OldSlotMapTest {

    private static final int KEYS = 200;
    private static final Pattern KEY = Pattern.compile("key:[0-9]+");

    private final List<RawClient> clients = new ArrayList<>();
    private ServerFixture fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
        RawClient client = connect(0);
        for (int i = 0; i < KEYS; i++) {
            assertEquals("OK", client.ask("SET", "key:" + i, "v"));
        }
        fixture.reach(List.of(2));
    }

    @AfterEach
    void close() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        fixture.close();
    }

    private RawClient connect(int node) throws IOException {
        clients.add(new RawClient(fixture.server(node).port()));
        assertEquals("PONG", clients.getLast().ask("PING"));
        return clients.getLast();
    }

    private static List<String> keysIn(String reply) {
        return KEY.matcher(reply).results().map(MatchResult::group).toList();
    }

    private static void assertEachKeyOnce(List<RawClient> nodes) throws IOException {
        List<String> scanned = new ArrayList<>();
        List<String> listed = new ArrayList<>();
        int counted = 0;
        for (RawClient node : nodes) {
            String cursor = "0";
            do {
                String page = node.ask("SCAN", cursor);
                scanned.addAll(keysIn(page));
                cursor = page.split("\"", -1)[1];
            } while (!cursor.equals("0"));
            listed.addAll(keysIn(node.ask("KEYS", "*")));
            counted += Integer.parseInt(node.ask("DBSIZE"));
        }
        assertEquals(
                List.of(KEYS, KEYS, KEYS, KEYS, KEYS),
                List.of(
                        scanned.size(),
                        Set.copyOf(scanned).size(),
                        listed.size(),
                        Set.copyOf(listed).size(),
                        counted));
    }

    private void assertFlushes(List<RawClient> nodes) throws IOException {
        for (RawClient node : nodes) {
            assertEquals("OK", node.ask("FLUSHALL"));
        }
        try (RawClient all = new RawClient(fixture.server(0).singlePort())) {
            assertEquals("0", all.ask("DBSIZE"));
        }
    }

    @Test
    void coversOldSlotsForConnectionsThatNeverReadTheMap() throws IOException {
        List<RawClient> old = List.of(connect(0), connect(1));
        fixture.reach(List.of());
        assertEachKeyOnce(old);
        assertEachKeyOnce(List.of(connect(0), connect(1), connect(2)));
        assertFlushes(old);
    }

    @Test
    void coversOldSlotsForNewConnectionsOfHostThatReadTheMap() throws IOException {
        connect(0).ask("CLUSTER", "SLOTS");
        fixture.reach(List.of());
        connect(0).ask("CLUSTER", "SLOTS");
        List<RawClient> later = List.of(connect(0), connect(1));
        assertEachKeyOnce(later);
        assertFlushes(later);
    }

    @Test
    void redirectsOnlyTheConnectionThatReadTheMapUntilItReadsItAgain() throws IOException {
        RawClient reader = connect(0);
        reader.ask("CLUSTER", "NODES");
        fixture.reach(List.of());
        String moved = reader.ask("DBSIZE");
        assertTrue(moved.matches("-MOVED [0-9]+ 127.0.0.1:" + fixture.server(2).port()), moved);
        assertEquals(
                KEYS,
                keysIn(reader.ask("KEYS", "*") + connect(1).ask("KEYS", "*")).size());

        reader.ask("CLUSTER", "SHARDS");
        assertEachKeyOnce(List.of(reader, connect(1), connect(2)));
        assertEachKeyOnce(List.of(connect(0), connect(1), connect(2)));
    }
}
