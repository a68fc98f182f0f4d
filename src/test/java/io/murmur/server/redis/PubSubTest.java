package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests publish and subscribe as the clients of one server see it.
class PubSubTest {

    private static ServerFixture server() throws IOException {
        return new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void repliesMatchRedis(String protocol, @TempDir Path folder) throws Exception {
        try (RealRedis redis = new RealRedis(folder);
                ServerFixture fixture = server()) {
            assertIterableEquals(
                    transcript(redis.port(), protocol),
                    transcript(fixture.server(0).singlePort(), protocol));
        }
    }

    private static List<String> transcript(int port, String protocol) throws IOException {
        List<String> heard = new ArrayList<>();
        try (RawClient first = new RawClient(port);
                RawClient second = new RawClient(port);
                RawClient third = new RawClient(port);
                RawClient pacer = new RawClient(port)) {
            List<RawClient> clients = List.of(first, second, third);
            for (RawClient client : clients) {
                client.ask("HELLO", protocol);
            }
            List<String> lines = Files.readAllLines(Path.of("src/test/resources/redis/pubsub.txt"));
            for (String line : lines.subList(1, lines.size())) {
                RawClient sender = clients.get(line.charAt(0) - '0');
                sender.send(line.substring(2) + "\r\n");
                List<String> answers = unread(sender);
                // The server confirms this command only when all earlier events are in the subscribers' mailboxes.
                pacer.ask("UNSUBSCRIBE");
                heard.add(line + " " + answers + unread(first) + unread(second));
            }
        }
        return heard;
    }

    private static List<String> unread(RawClient client) throws IOException {
        List<String> replies = new ArrayList<>();
        for (String reply = client.ask("PING", "mark"); !reply.contains("mark"); reply = client.read()) {
            replies.add(reply);
        }
        return replies;
    }

    @Test
    void publishesOnlyAfterEarlierCommandsOfThePipeline() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient subscriber = fixture.connect();
                RawClient writer = fixture.connect();
                RawClient other = fixture.connect()) {
            subscriber.ask("SUBSCRIBE", "c");
            writer.send("PUBLISH c before\r\nSET k v\r\nPUBLISH c after\r\n");
            await("the SET", () -> held.waiting() == 1);
            other.ask("PUBLISH", "c", "between");
            held.releaseOldest();
            for (String payload : List.of("before", "between", "after")) {
                assertTrue(subscriber.read().contains(payload));
            }
        }
    }

    @Test
    void doesNotInterleaveRepliesWithLargeMessagesAndDropsStalledSubscriber() throws IOException {
        String large = "x".repeat(900_000);
        try (ServerFixture fixture = server();
                RawClient late = fixture.connect();
                RawClient stuck = fixture.connect();
                RawClient writer = fixture.connect()) {
            late.ask("SUBSCRIBE", "c");
            stuck.ask("SUBSCRIBE", "c");
            for (int round = 0; round < 5; round++) {
                for (int i = 0; i < 12; i++) {
                    writer.ask("PUBLISH", "c", large);
                }
                assertEquals(Collections.nCopies(12, "[\"message\", \"c\", \"" + large + "\"]"), unread(late));
            }
            assertEquals("1", writer.ask("PUBLISH", "c", "last"));
            assertEquals(1, fixture.server(0).statistics().evictedConnections().sum());
        }
    }

    /// The first subscription moves a connection to another thread.
    @Test
    void keepsUnsentRepliesWhenClientSubscribes() throws IOException {
        try (ServerFixture fixture = server();
                RawClient client = new RawClient(fixture.server(0).singlePort())) {
            String large = "x".repeat(1 << 20);
            client.ask("SET", "k", large);
            client.send("GET k\r\n".repeat(6) + "SUBSCRIBE news\r\nPING\r\n");
            client.socket().shutdownOutput();
            for (int i = 0; i < 6; i++) {
                assertEquals(large.length() + 2, client.read().length());
            }
            assertEquals("[\"subscribe\", \"news\", 1]", client.read());
            assertEquals("[\"pong\", \"\"]", client.read());
            assertTrue(client.isClosedByTheServer());
        }
    }

    @Test
    void showsSubscribersUntilTheyQuit() throws IOException {
        try (ServerFixture fixture = server();
                RawClient subscriber = fixture.connect();
                RawClient other = fixture.connect()) {
            subscriber.ask("PSUBSCRIBE", "c*");
            assertTrue(subscriber.ask("SUBSCRIBE", "c".repeat(5_000)).startsWith("-ERR a channel or pattern may have"));
            String listed = other.ask("CLIENT", "LIST", "TYPE", "pubsub");
            assertTrue(listed.contains("flags=P db=0 sub=0 psub=1 ssub=0") && !listed.contains("flags=N"), listed);
            assertTrue(other.ask("INFO", "stats").contains("pubsub_patterns:1"));
            assertEquals("OK", subscriber.ask("QUIT"));
            await(
                    "the close",
                    ServerFixture.BEFORE_STALL_TIMEOUT,
                    () -> fixture.server(0).connections() == 1);
            assertEquals("0", other.ask("PUBSUB", "NUMPAT"));
        }
    }

    @Test
    void restrictsUsersToPermittedChannels() throws IOException {
        try (ServerFixture fixture = server();
                RawClient admin = fixture.connect();
                RawClient app = fixture.connect()) {
            admin.ask("ACL", "SETUSER", "app", "on", "nopass", "~*", "+@all", "&app:*");
            app.ask("AUTH", "app", "any");
            assertEquals("0", app.ask("SPUBLISH", "app:1", "m"));
            assertTrue(List.of(
                            app.ask("PUBLISH", "bank", "m"),
                            app.ask("SUBSCRIBE", "app:1", "bank"),
                            app.ask("PSUBSCRIBE", "app:1*"))
                    .stream()
                    .allMatch(reply -> reply.startsWith("-NOPERM")));
            assertTrue(admin.ask("ACL", "LOG", "1").contains("\"channel\""));
            assertTrue(app.ask("PSUBSCRIBE", "app:*").contains("psubscribe"));
            admin.ask("ACL", "SETUSER", "app", "&more");
            assertTrue(app.ask("PING").contains("pong"));
            admin.ask("ACL", "SETUSER", "app", "resetchannels");
            assertTrue(app.isClosedByTheServer());
        }
    }
}
