package io.murmur.server.redis.admin;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `MONITOR` on one node.
final class MonitorCommandTest {

    /// One command per line. Within an argument, `~` is a space and `^` a line feed.
    private static final String COMMANDS = """
        SET k a"b\\c\t\r\007\b\0é
        GET k
        get
        NOSUCH a
        AUTH secret
        AUTH ann secret
        HELLO 2 AUTH default secret SETNAME app
        ACL SETUSER ann on >secret
        CONFIG SET requirepass-not secret
        CONFIG GET maxmemory
        ACL WHOAMI
        SELECT 3
        SELECT 99
        MULTI
        SET a 1
        CLIENT GETNAME
        CONFIG GET maxmemory
        SELECT 2
        INCR a
        EXEC
        MULTI
        SET discarded 1
        DISCARD
        MULTI
        SET aborted 1
        get
        EXEC
        EVAL redis.call('set',KEYS[1],1.5)~redis.pcall('get')~return~redis.call('get',KEYS[1]) 1 k
        FUNCTION LOAD #!lua~name=a^redis.register_function('f',function(keys)~redis.call('del',keys[1])~end)
        FCALL f 1 k
        PUBLISH channel message
        RESET
        QUIT
        """;

    @AutoClose
    private final RaftServer server;

    @AutoClose
    private final RawClient monitor;

    @AutoClose
    private final RawClient client;

    MonitorCommandTest(@TempDir Path folder) throws IOException {
        server = new RaftServer(folder, new Namespaces(Namespace.raft("default", 1, true), List.of()));
        monitor = server.connect();
        client = server.connect();
    }

    private static String send(RawClient to, String line) throws IOException {
        String[] words = line.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace('~', ' ').replace('^', '\n');
        }
        return to.ask(words);
    }

    /// Sends commands, of which the last is `QUIT`, and returns their lines without times and ports.
    private static List<String> linesOf(String commands, RawClient sender, RawClient reader) throws IOException {
        assertEquals("OK", reader.ask("MONITOR"));
        for (String command : commands.split("\n", 0)) {
            send(sender, command);
        }
        List<String> lines = new ArrayList<>();
        do {
            lines.add(reader.read()
                    .replaceFirst("^\\d{10}\\.\\d{6} ", "")
                    .replace("127.0.0.1:" + sender.socket().getLocalPort(), "client"));
        } while (!lines.getLast().endsWith("\"QUIT\""));
        return lines;
    }

    @Test
    void showsTheSameLinesAsRedis(@TempDir Path folder) throws IOException {
        try (RealRedis redis = new RealRedis(folder);
                RawClient redisMonitor = new RawClient(redis.port());
                RawClient redisClient = new RawClient(redis.port())) {
            assertEquals(
                    String.join("\n", linesOf(COMMANDS, redisClient, redisMonitor)),
                    String.join("\n", linesOf(COMMANDS, client, monitor)));
        }
    }

    @Test
    void judgesAWrapperByItsCommand() throws IOException {
        assertEquals(
                List.of(
                        "[0 client] \"KV.DELAYS\" \"AUTH\" \"(redacted)\"",
                        "[0 client] \"MULTI\"",
                        "[0 client] \"INCR\" \"k\"",
                        "[0 client] \"KV.ONCE\" \"(redacted)\" \"EXEC\"",
                        "[0 client] \"QUIT\""),
                linesOf("""
                    KV.DELAYS ACL SETUSER ann >secret
                    KV.DELAYS KV.DELAYS ATUH secret
                    KV.DELAYS MIGRATE host 1 k 0 1 AUTH secret
                    KV.DELAYS KV.ONCE
                    KV.DELAYS AUTH secret
                    MULTI
                    INCR k
                    KV.ONCE secret EXEC
                    QUIT
                    """, client, monitor));
    }

    @Test
    void monitoringConnectionBehavesAsInRedis() throws IOException {
        monitor.send("MONITOR\r\nMONITOR\r\nPING\r\n");
        assertEquals("OK", monitor.read());
        assertEquals("PONG", monitor.read());
        assertTrue(monitor.read().endsWith("\"PING\""));
        assertTrue(client.ask("CLIENT", "LIST", "TYPE", "normal").contains(" flags=O "));
        for (String command : List.of("GET k", "SET k v", "PUBLISH c m", "EVAL return 0", "KV.ONCE id SET k v")) {
            assertEquals("-ERR Replica can't interact with the keyspace", send(monitor, command));
        }

        assertEquals("RESET", monitor.ask("RESET"));
        assertEquals("OK", client.ask("SET", "k", "v"));
        assertEquals("\"v\"", monitor.ask("GET", "k"));
        assertFalse(client.ask("CLIENT", "LIST").contains(" flags=O "));

        assertEquals("OK", monitor.ask("MONITOR"));
        assertEquals("OK", monitor.ask("QUIT"));
        assertTrue(monitor.isClosedByTheServer());
    }

    @Test
    void needsItsPermissionAllTheTime() throws IOException {
        send(client, "ACL SETUSER ann on nopass +@all -@admin");
        send(monitor, "AUTH ann any");
        assertTrue(monitor.ask("MONITOR").startsWith("-NOPERM"));
        assertTrue(monitor.ask("KV.DELAYS", "MONITOR").contains("NOPERM"));
        for (String change : List.of("ACL SETUSER ann -monitor", "ACL DELUSER ann")) {
            send(client, "ACL SETUSER ann +monitor");
            try (RawClient ann = server.connect()) {
                send(ann, "AUTH ann any");
                assertEquals("OK", ann.ask("MONITOR"));
                send(client, "ACL SETUSER ann -get");
                client.ask("PING");
                assertTrue(ann.read().endsWith("\"PING\""));
                send(client, change);
                client.ask("PING");
                assertTrue(ann.isClosedByTheServer(), change);
            }
        }
    }

    @Test
    void disconnectsAReaderThatFallsBehind() throws IOException {
        assertEquals("OK", monitor.ask("MONITOR"));
        // Each line has 16 KiB after escaping, so all of them exceed the queue and the socket's buffers.
        String value = "\0".repeat(4 << 10);
        for (int i = 0; i < 1_500; i++) {
            assertEquals('"' + value + '"', client.ask("ECHO", value));
        }
        await(
                "the reader is dropped",
                ServerFixture.BEFORE_STALL_TIMEOUT,
                () -> server.statistics().evictedConnections().sum() == 1);
    }

    @Test
    void servesOnlyTheClusterPortDuringAnUpgrade() throws IOException {
        server.hasMonitor(false);
        assertTrue(monitor.ask("MONITOR").startsWith("-NOTSUPPORTED not all members"));
        try (RawClient local = server.connectToCluster()) {
            assertEquals(List.of("[0 client] \"QUIT\""), linesOf("QUIT", client, local));
        }
    }
}
