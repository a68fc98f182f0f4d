package io.murmur.server.redis.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.testing.AuditLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/// Tests users that have several connections at a time. Some of the connections use client libraries.
class UserConnectionsTest {

    private static final String WRONG = "-WRONGPASS invalid username-password pair or user is disabled.";
    private static final String NOT_LOGGED_IN = "-NOAUTH Authentication required.";

    private ServerFixture fixture;
    private RawClient root;

    @BeforeEach
    void start() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
        root = fixture.connect();
        assertEquals("OK", root.ask("ACL", "SETUSER", "ann", "on", ">secret", "~app:*", "+@all", "-@dangerous"));
    }

    @AfterEach
    void stop() throws IOException {
        root.close();
        fixture.close();
    }

    private RawClient ann() throws IOException {
        RawClient client = fixture.connect();
        assertEquals("OK", client.ask("AUTH", "ann", "secret"));
        return client;
    }

    @Test
    void aclChangesApplyToOpenConnectionsImmediately() throws IOException {
        try (RawClient ann = ann()) {
            assertEquals("OK", ann.ask("SET", "app:1", "one"));
            root.ask("ACL", "SETUSER", "ann", "-set");
            assertTrue(ann.ask("SET", "app:1", "two").startsWith("-NOPERM User ann"));
            root.ask("ACL", "SETUSER", "ann", "allkeys", "+@all");
            assertEquals("OK", ann.ask("SET", "other", "two"));
            root.ask("ACL", "SETUSER", "ann", "off", "resetkeys", "~app:*");
            assertTrue(ann.ask("GET", "other").startsWith("-NOPERM"), "off keeps nobody out who is in, as in Redis");
            assertEquals("1", root.ask("ACL", "DELUSER", "ann"));
            assertTrue(ann.isClosedByTheServer());
        }
        assertEquals("OK", root.ask("SET", "other", "three"));
    }

    @Test
    void noLogShowsAPasswordThatWasTypedAsAName() throws IOException {
        try (var audit = new AuditLines()) {
            assertEquals(WRONG, root.ask("AUTH", "tulip-otter", "ann"));
            assertEquals(WRONG, root.ask("HELLO", "2", "AUTH", "tulip-otter", "ann"));
            assertEquals("0", root.ask("ACL", "DELUSER", "tulip-otter"));
            assertEquals("OK", root.ask("ACL", "SETUSER", ">tulip-otter", "on"));

            String logs = audit.all() + root.ask("ACL", "LOG");
            assertFalse(logs.contains("tulip-otter"), logs);
            assertTrue(logs.contains("Refused '(unknown user)'") && logs.contains("'ACL SETUSER >... on'"), logs);
        }
    }

    @Test
    void repliesBeforeClosingWhenUserDeletesItself() throws IOException {
        root.ask("ACL", "SETUSER", "ann", "+acl|deluser");
        try (RawClient ann = ann()) {
            assertEquals("1", ann.ask("ACL", "DELUSER", "ann"));
            assertTrue(ann.isClosedByTheServer());
        }
    }

    @Test
    void requiresPasswordOfDefaultUser() throws IOException {
        root.ask("ACL", "SETUSER", "default", ">root");
        assertEquals("PONG", root.ask("PING"), "who is in stays in, as in Redis");
        try (RawClient client = fixture.connect()) {
            for (List<String> command : List.of(List.of("PING"), List.of("GET", "a"), List.of("CLIENT", "ID"))) {
                assertEquals(NOT_LOGGED_IN, client.ask(command.toArray(String[]::new)));
            }
            assertTrue(client.ask("HELLO").startsWith("-NOAUTH HELLO must be called with"));
            assertEquals(WRONG, client.ask("AUTH", "wrong"));
            assertEquals(WRONG, client.ask("HELLO", "3", "AUTH", "default", "wrong", "SETNAME", "me"));
            assertEquals("OK", client.ask("AUTH", "root"));
            assertEquals("nil", client.ask("CLIENT", "GETNAME"));
            assertEquals("RESET", client.ask("RESET"));
            assertEquals(NOT_LOGGED_IN, client.ask("PING"));
            root.ask("ACL", "SETUSER", "default", "nopass");
            assertEquals("PONG", client.ask("PING"));
        }
    }

    /// A client that has not logged in must not be able to use up memory. The limit does not apply to requests that
    /// follow a correct password.
    @Test
    void rejectsLargeRequestsBeforeLogin() throws IOException {
        root.ask("ACL", "SETUSER", "default", ">root");
        List<String> large = List.of("SET", "app:1", "x".repeat(20_000));
        List<String> many = List.of("DEL", "app:1", "2", "3", "4", "5", "6", "7", "8", "9", "10");
        for (List<String> command : List.of(large, many)) {
            try (RawClient client = fixture.connect()) {
                client.send(RawClient.command(command));
                assertEquals(
                        "-ERR Protocol error: unauthenticated " + (command.equals(many) ? "multi" : "") + "bulk length",
                        client.read());
                assertTrue(client.isClosedByTheServer());
            }
        }
        try (RawClient client = fixture.connect()) {
            client.send(
                    RawClient.command(List.of("AUTH", "root")) + RawClient.command(large) + RawClient.command(many));
            assertEquals(List.of("OK", "OK", "1"), List.of(client.read(), client.read(), client.read()));
        }
    }

    /// The commands that a client sends after its password must never be executed as another user.
    @Test
    void executesCommandsAfterAuthAsThatUser() throws IOException {
        try (RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("SET", "other", "x"))
                    + RawClient.command(List.of("AUTH", "ann", "secret"))
                    + RawClient.command(List.of("GET", "other"))
                    + RawClient.command(List.of("AUTH", "ann", "wrong"))
                    + RawClient.command(List.of("ACL", "WHOAMI"))
                    + RawClient.command(List.of("RESET"))
                    + RawClient.command(List.of("GET", "other")));
            assertEquals("OK", client.read());
            assertEquals("OK", client.read());
            assertTrue(client.read().startsWith("-NOPERM"));
            assertEquals(WRONG, client.read());
            assertEquals("\"ann\"", client.read());
            assertEquals("RESET", client.read());
            assertEquals("\"x\"", client.read());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH",
                "AUTH a b c",
                "HELLO 3 AUTH",
                "HELLO 3 AUTH ann",
                "HELLO AUTH ann secret",
                "HELLO 3 AUTH ann secret SETNAME",
                "HELLO 9 AUTH ann secret",
                "HELLO 3 PASS ann secret"
            })
    void malformedHandshakeDoesNotLogIn(String greeting) throws IOException {
        root.ask("ACL", "SETUSER", "default", ">root");
        try (RawClient client = fixture.connect()) {
            String reply = client.ask(greeting.split(" "));
            assertTrue(reply.startsWith("-ERR") || reply.startsWith("-NOPROTO"), reply);
            assertEquals(NOT_LOGGED_IN, client.ask("ACL", "WHOAMI"));
        }
    }

    @Test
    void showsAndClosesConnectionsByUser() throws IOException {
        try (RawClient ann = ann()) {
            String list = root.ask("CLIENT", "LIST");
            assertTrue(list.contains(" user=ann ") && list.contains(" user=default "), list);
            assertEquals("0", root.ask("CLIENT", "KILL", "USER", "bob"));
            assertEquals("1", root.ask("CLIENT", "KILL", "USER", "ann"));
            assertTrue(ann.isClosedByTheServer());
            assertEquals("PONG", root.ask("PING"));
        }
    }

    @Test
    void rejectsRulesThatAreNotUtf8() throws IOException {
        String raw = "*4\r\n$3\r\nACL\r\n$7\r\nSETUSER\r\n$3\r\nbob\r\n$2\r\n>\u00ff\r\n";
        root.socket().getOutputStream().write(raw.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals("-ERR User names, rules and passwords must be valid UTF-8", root.read());
    }

    @Test
    void lettuceLogsIn() {
        RedisURI uri = RedisURI.builder()
                .withHost("127.0.0.1")
                .withPort(fixture.port())
                .withAuthentication("ann", "secret")
                .build();
        try (RedisClusterClient client = RedisClusterClient.create(uri);
                var connection = client.connect()) {
            assertEquals("OK", connection.sync().set("app:1", "one"));
            assertEquals("ann", connection.sync().aclWhoami());
            RedisCommandExecutionException refused = assertThrows(
                    RedisCommandExecutionException.class,
                    () -> connection.sync().get("other"));
            assertTrue(String.valueOf(refused.getMessage()).startsWith("NOPERM"), refused::getMessage);
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The name most programs still use; its successor wraps the same machinery.
    void jedisLogsIn() {
        HostAndPort node = new HostAndPort("127.0.0.1", fixture.port());
        try (JedisCluster jedis = new JedisCluster(Set.of(node), "ann", "secret")) {
            assertEquals("OK", jedis.set("app:1", "one"));
            assertThrows(JedisAccessControlException.class, () -> jedis.get("other"));
        }
    }
}
