package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the server executes the requests that a client has sent, no matter how the client ends the connection.
class StreamEndTest {

    private static final int WRITES = 20_000;

    private static String writes(int count) {
        StringBuilder raw = new StringBuilder();
        for (int i = 0; i < count; i++) {
            raw.append(RawClient.command(List.of("SET", "key:" + i, "value")));
        }
        return raw.toString();
    }

    private static boolean holdsAll(ServerFixture fixture) {
        try (RawClient client = fixture.connect()) {
            return client.ask("DBSIZE").equals(Integer.toString(WRITES));
        } catch (IOException fault) {
            throw new AssertionError(fault);
        }
    }

    @Test
    void executesWritesOfDisconnectedClient() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory())) {
            try (RawClient client = fixture.connect()) {
                client.send(RawClient.command(List.of("CLIENT", "REPLY", "OFF")) + writes(WRITES));
            }
            await("all writes", () -> holdsAll(fixture));
            await(
                    "the end of the connection",
                    ServerFixture.BEFORE_STALL_TIMEOUT,
                    () -> fixture.server(0).connections() == 0);
        }
    }

    @Test
    void repliesAfterClientShutsDownItsOutput() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            client.send(writes(WRITES) + "PING\r\nSET half ");
            client.socket().shutdownOutput();
            for (int i = 0; i < WRITES; i++) {
                assertEquals("OK", client.read());
            }
            assertEquals("PONG", client.read());
            assertTrue(client.isClosedByTheServer());
            assertTrue(holdsAll(fixture), "a request without its end is none");
        }
    }

    /// Lets the server's only event loop handle all events of its sockets.
    private static void awaitTurnsOfTheLoop(ServerFixture fixture) throws IOException {
        try (RawClient other = fixture.connect()) {
            for (int turn = 0; turn < 50; turn++) {
                assertEquals("PONG", other.ask("PING"));
            }
        }
    }

    /// The client closes its socket without reading. The first replies therefore reset the connection while the
    /// server has not yet read all writes. All writes fit into the socket buffers.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsRemainingRequestsAfterConnectionReset(boolean resetsAtOnce) throws IOException {
        int writes = 1_500;
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held)) {
            try (RawClient client = fixture.connect()) {
                client.send(writes(writes));
                await("the first writes", () -> held.waiting() > 0);
                client.socket().setSoLinger(resetsAtOnce, 0);
            }
            for (int i = 0; i < writes; i++) {
                if (i < 2) {
                    awaitTurnsOfTheLoop(fixture);
                }
                await("write " + i, held::releaseOldest);
            }
            await(
                    "the end of the connection",
                    ServerFixture.BEFORE_STALL_TIMEOUT,
                    () -> fixture.server(0).connections() == 0);
        }
    }
}
