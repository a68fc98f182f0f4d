package io.murmur.load.crowd;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.testing.Full;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that a server keeps serving regular clients while a crowd is connected, and releases the crowd's connections
/// afterwards. `load-tests/run resources many-clients` measures the same on real nodes, with thousands of clients.
@Full
class ManyClientsTest {

    private static final int SIZE = 200;

    @ParameterizedTest
    @EnumSource
    void servesRegularClientsDuringCrowd(CrowdBehaviour manner) throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient other = fixture.connect()) {
            assertEquals("OK", other.ask("SET", CrowdBehaviour.LARGE_KEY, "x".repeat(CrowdBehaviour.LARGE_BYTES)));
            InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), fixture.port());
            try (Crowd crowd = new Crowd(server, manner, SIZE)) {
                await("the crowd", () -> crowd.connected() >= SIZE);
                assertEquals("OK", other.ask("SET", "k", "v"));
                assertEquals("\"v\"", other.ask("GET", "k"));
                assertEquals(0, crowd.refused());
            }
            await(
                    "the crowd is gone",
                    Duration.ofSeconds(20),
                    () -> fixture.server(0).connections() == 1);
            assertEquals("PONG", other.ask("PING"));
        }
    }
}
