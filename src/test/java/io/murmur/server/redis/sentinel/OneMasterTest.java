package io.murmur.server.redis.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Tests the roles that three servers show with `murmur.redis.masters = one`.
final class OneMasterTest {

    @AutoClose
    private final ServerFixture fixture = new ServerFixture(
            RedisServerSettings.loopback().withSentinel(new SentinelSettings(0, List.of("shop"), true)),
            ServerFixture.memory(),
            3);

    OneMasterTest() throws IOException {}

    private int port(int server) {
        return fixture.server(server).singlePort();
    }

    private static String ask(int port, String line) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return client.ask(line.split(" ", -1)).replace("\"", "");
        }
    }

    /// Returns the servers that valkey-glide takes for a master. It refuses to connect unless there is exactly one.
    private List<Integer> mastersForGlide() throws IOException {
        List<Integer> masters = new ArrayList<>();
        for (int server = 0; server < 3; server++) {
            if (ask(port(server), "INFO REPLICATION").contains("role:master")) {
                masters.add(server);
            }
        }
        return masters;
    }

    @Test
    void glideFindsOneMasterBeforeDuringAndAfterAFailure() throws IOException {
        assertEquals(List.of(0), mastersForGlide());
        fixture.isolate(0);
        assertEquals(List.of(1), mastersForGlide());
        fixture.reach(List.of());
        assertEquals(List.of(0), mastersForGlide());
    }

    /// Predis demands the role `slave` of the replicas that a sentinel lists.
    @Test
    void listedReplicasConfirmTheirRoleAndStillAcceptWrites() throws IOException {
        for (int sentinel : List.of(port(1), fixture.server(1).sentinelPort())) {
            assertTrue(ask(sentinel, "SENTINEL slaves shop").contains("port, " + port(2) + ","));
        }
        assertEquals("[master, 0, []]", ask(port(0), "ROLE"));
        assertEquals("[slave, 127.0.0.1, " + port(0) + ", connected, 0]", ask(port(2), "ROLE"));
        assertTrue(ask(port(2), "HELLO").contains("role, replica"));
        assertTrue(ask(port(2), "INFO replication").contains("master_port:" + port(0)));
        assertEquals("OK", ask(port(2), "SET key value"));
    }

    @Test
    void clusterPortStillShowsEveryNodeAsMaster() throws IOException {
        assertTrue(ask(fixture.server(2).port(), "INFO replication").contains("role:master"));
        assertEquals("[master, 0, []]", ask(fixture.server(2).port(), "ROLE"));
    }
}
