package io.murmur.server.redis;

import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.TrackingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `CLIENT TRACKING` as the clients of one server see it.
final class ClientTrackingTest {

    private final Path folder;

    @AutoClose
    private final RaftServer server;

    @AutoClose
    private final RawClient writer;

    ClientTrackingTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.server = new RaftServer(folder);
        this.writer = server.connect();
    }

    @Test
    void repliesMatchRedis() throws IOException {
        try (RealRedis redis = new RealRedis(folder)) {
            assertIterableEquals(transcript(() -> new RawClient(redis.port())), transcript(server::connect));
        }
    }

    private interface Port {
        RawClient connect() throws IOException;
    }

    private static List<String> transcript(Port port) throws IOException {
        List<String> heard = new ArrayList<>();
        try (TrackingClient first = new TrackingClient(port.connect(), 3);
                TrackingClient second = new TrackingClient(port.connect(), 3);
                TrackingClient third = new TrackingClient(port.connect(), 3);
                TrackingClient old = new TrackingClient(port.connect(), 2)) {
            List<TrackingClient> clients = List.of(first, second, third, old);
            List<TrackingClient> inTransaction = new ArrayList<>();
            String id = old.ask("CLIENT ID");
            List<String> lines = Files.readAllLines(Path.of("src/test/resources/redis/tracking.txt"));
            for (String line : lines.subList(1, lines.size())) {
                TrackingClient sender = clients.get(line.charAt(0) - '0');
                for (String command : line.substring(2).split(";", -1)) {
                    String reply = sender.ask(command.replace("$3", id));
                    heard.add(line + " " + (command.endsWith("GETREDIR") ? reply.replace(id, "$3") : reply));
                }
                if (line.endsWith("MULTI")) {
                    inTransaction.add(sender);
                } else if (line.endsWith("EXEC") || line.endsWith("DISCARD")) {
                    inTransaction.remove(sender);
                }
                for (TrackingClient client : clients) {
                    heard.add(line + " " + (inTransaction.contains(client) ? "" : client.takePushed()));
                }
            }
        }
        return heard;
    }

    @Test
    void sendsInvalidationAfterReplyThatIsAlreadyStale() throws IOException {
        for (String mode : List.of("", "BCAST")) {
            try (RawClient reader = server.connect()) {
                reader.ask("HELLO", "3");
                reader.send("CLIENT TRACKING ON " + mode + "\r\nXREAD BLOCK 0 STREAMS raft:s" + mode + " 0\r\n");
                assertEquals("OK", reader.read());
                awaitInfo("blocked_clients:1");
                writer.ask("XADD", "raft:s" + mode, "1-1", "f", "v");
                String next = reader.read();
                assertTrue((next.startsWith("push") ? reader.read() : next).contains("1-1"));
                assertEquals("push[\"invalidate\", [\"raft:s" + mode + "\"]]", reader.read());
            }
        }
    }

    @Test
    void doesNotHoldInvalidationsBehindABlockedCommand() throws IOException {
        try (TrackingClient reader = TrackingClient.on(server.connectToCluster(), "")) {
            reader.ask("GET raft:a");
            reader.send("BLPOP raft:empty 0");
            awaitInfo("blocked_clients:1");
            writer.ask("SET", "raft:a", "1");
            reader.await("raft:a");
        }
    }

    @Test
    void writesInvalidationsBetweenLargeMessages() throws IOException {
        try (TrackingClient reader = TrackingClient.on(server.connect(), "BCAST")) {
            reader.send("SUBSCRIBE news");
            reader.takePushed();
            for (int i = 0; i < 10; i++) {
                writer.ask("PUBLISH", "news", "x".repeat(300_000));
                writer.ask("SET", "raft:" + i, "1");
            }
            List<String> pushed = reader.takePushed();
            assertEquals(
                    10, pushed.stream().filter(one -> one.endsWith("xx\"]")).count());
            assertEquals(
                    10, pushed.stream().filter(one -> one.startsWith("raft:")).count());
        }
    }

    @Test
    void broadcastsOnlyNamesThatTheUserMayRead() throws IOException {
        assertEquals("OK", writer.ask("ACL", "SETUSER", "ann", "on", ">pw", "+@all", "~raft:own*", "%W~raft:drop*"));
        try (TrackingClient reader = new TrackingClient(server.connect(), 3)) {
            assertEquals("OK", reader.ask("AUTH ann pw"));
            assertEquals("OK", reader.ask("CLIENT TRACKING ON BCAST"));
            writer.ask("MSET", "raft:own1", "1", "raft:secret", "1", "raft:drop1", "1");
            assertEquals(List.of("raft:own1"), reader.takePushed());
        }
    }

    @Test
    void reportsABrokenRedirection() throws IOException {
        RawClient target = server.connect();
        String id = target.ask("CLIENT", "ID");
        try (TrackingClient reader = TrackingClient.on(server.connect(), "BCAST REDIRECT " + id)) {
            assertTrue(reader.ask("CLIENT INFO").matches("(?s).* flags=tB .* redir=" + id + " .*"));
            target.close();
            awaitInfo("connected_clients:2");
            writer.ask("SET", "raft:a", "1");
            assertEquals(List.of("push[\"tracking-redir-broken\", " + id + "]"), reader.takePushed());
            assertTrue(reader.ask("CLIENT INFO").contains(" flags=tRB "));
            assertTrue(reader.ask("CLIENT TRACKINGINFO").contains("broken_redirect"));
        }
    }

    @Test
    void invalidatesEverythingAfterAFlush() throws IOException {
        try (TrackingClient reader = TrackingClient.on(server.connect(), "")) {
            writer.ask("SET", "raft:a", "1");
            reader.ask("GET raft:a");
            assertEquals("OK", writer.ask("FLUSHALL"));
            assertEquals(List.of(TrackingClient.EVERYTHING, "raft:a"), reader.takePushed());
        }
    }

    @Test
    void notifiesWriterWhenKeyExpiresDuringItsCommand() throws IOException {
        try (TrackingClient reader = TrackingClient.on(server.connect(), "BCAST NOLOOP")) {
            reader.ask("SET raft:a 1 PX 1");
            awaitValue("the key expires", () -> reader.ask("GET raft:a"), "nil"::equals);
            reader.await("raft:a");
        }
    }

    @Test
    void countsTrackedKeysAndDropsThemWhenLastClientLeaves() throws IOException {
        try (TrackingClient one = TrackingClient.on(server.connect(), "");
                TrackingClient two = TrackingClient.on(server.connect(), "");
                TrackingClient all = TrackingClient.on(server.connect(), "BCAST PREFIX raft:")) {
            one.ask("MGET raft:a raft:b");
            two.ask("GET raft:a");
            all.ask("GET raft:c");
            awaitInfo("tracking_clients:3");
            awaitInfo("tracking_total_keys:2\r\ntracking_total_items:3\r\ntracking_total_prefixes:1");
        }
        awaitInfo("tracking_total_keys:0\r\ntracking_total_items:0\r\ntracking_total_prefixes:0");
    }

    @Test
    void refusesTooManyPrefixes() throws IOException {
        try (TrackingClient reader = new TrackingClient(server.connect(), 3)) {
            String reply = reader.ask("CLIENT TRACKING ON BCAST" + " PREFIX a".repeat(400));
            assertTrue(reply.startsWith("-ERR the prefixes of a connection are limited to"), reply);
        }
    }

    private void awaitInfo(String part) {
        awaitValue(part, () -> writer.ask("INFO", "clients", "stats"), info -> info.contains(part + "\r\n"));
    }
}
