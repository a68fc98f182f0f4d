package io.murmur.server.redis.users;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import io.murmur.access.UserLimits;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the resource limits of a user. A user who reaches a limit must not affect other users.
class UserLimitsTest {

    private final HeldOperations held = new HeldOperations(ServerFixture.memory());

    private ServerFixture fixture(UserLimits limits) throws IOException {
        ConfiguredUser ann = new ConfiguredUser("ann", List.of("on", "nopass", "~*", "+@all"), limits);
        return new ServerFixture(RedisServerSettings.loopback(), held, 1, List.of(ann));
    }

    private static RawClient ann(ServerFixture fixture) throws IOException {
        RawClient client = fixture.connect();
        assertEquals("OK", client.ask("AUTH", "ann", "x"));
        return client;
    }

    @Test
    void limitsConnections() throws IOException {
        try (ServerFixture fixture = fixture(new UserLimits(2, 100, 1 << 20));
                RawClient first = ann(fixture);
                RawClient second = ann(fixture);
                RawClient third = fixture.connect()) {
            assertEquals("-ERR max number of clients reached for user ann", third.ask("AUTH", "ann", "x"));
            assertEquals("\"default\"", third.ask("ACL", "WHOAMI"));
            assertEquals("OK", first.ask("AUTH", "ann", "x"));
            assertEquals("RESET", second.ask("RESET"));
            assertEquals("OK", third.ask("AUTH", "ann", "x"));
            first.socket().close();
            await("the first connection ends", () -> fixture.server(0).connections() == 2);
            assertEquals("OK", second.ask("AUTH", "ann", "x"));
        }
    }

    @Test
    void limitsCommandsInFlight() throws IOException {
        try (ServerFixture fixture = fixture(new UserLimits(10, 2, 1 << 20));
                RawClient one = ann(fixture);
                RawClient two = ann(fixture);
                RawClient other = fixture.connect()) {
            one.send(RawClient.command(List.of("GET", "a")) + RawClient.command(List.of("GET", "b")));
            await("two reads are under way", () -> held.waiting() == 2);
            assertTrue(
                    two.ask("PING").startsWith("-OVERLOADED user ann has reached its limit of 2 commands in flight"));
            assertEquals("OK", two.ask("MULTI"), "phpredis does not read an error of MULTI or DISCARD");
            assertEquals("QUEUED", two.ask("PING"));
            assertEquals("OK", two.ask("DISCARD"));
            assertEquals("PONG", other.ask("PING"));
            assertTrue(held.releaseOldest());
            assertTrue(held.releaseOldest());
            assertEquals("nil", one.read());
            assertEquals("nil", one.read());
            assertEquals("PONG", two.ask("PING"));
        }
    }

    @Test
    void limitsMemory() throws IOException {
        try (ServerFixture fixture = fixture(new UserLimits(10, 100, 10_000));
                RawClient one = ann(fixture);
                RawClient two = ann(fixture)) {
            one.send(RawClient.command(List.of("SET", "a", "x".repeat(20_000))));
            await("a write is under way", () -> held.waiting() == 1);
            assertTrue(two.ask("PING")
                    .startsWith("-OVERLOADED user ann has reached its limit of 10000 bytes of commands and replies"));
            assertTrue(held.releaseOldest());
            assertEquals("OK", one.read());
            assertEquals("PONG", two.ask("PING"));
        }
    }
}
