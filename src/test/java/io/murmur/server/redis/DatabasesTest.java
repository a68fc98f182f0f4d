package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.server.redis.session.RefusedSelects;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests numbered databases on the plain port. Every command must see only the keys of the selected database.
class DatabasesTest {

    private ServerFixture fixture;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
        client = new RawClient(fixture.server(0).singlePort());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        fixture.close();
    }

    private void fill() throws IOException {
        client.ask("SET", "shared", "in 0");
        client.ask("SET", "only0", "x", "EX", "1000");
        client.ask("SELECT", "1");
        client.ask("SET", "shared", "in 1");
        client.ask("SADD", "last:set", "a");
        client.ask("SELECT", "0");
    }

    @Test
    void eachDatabaseHasItsOwnKeys() throws IOException {
        fill();
        assertEquals("\"in 0\"", client.ask("GET", "shared"));
        assertEquals("OK", client.ask("SELECT", "1"));
        assertEquals("\"in 1\"", client.ask("GET", "shared"));
        assertEquals("nil", client.ask("GET", "only0"));
        assertEquals("set", client.ask("TYPE", "last:set"));
        assertEquals("[\"in 1\", nil]", client.ask("MGET", "shared", "only0"));
        assertEquals("1", client.ask("DEL", "shared", "only0"));
        client.ask("SELECT", "0");
        assertEquals("2", client.ask("EXISTS", "shared", "only0"));
    }

    @Test
    void listsAndCountsTheSelectedDatabase() throws IOException {
        fill();
        assertEquals("2", client.ask("DBSIZE"));
        assertEquals(new TreeSet<>(List.of("shared", "only0")), listed("*"));
        client.ask("SELECT", "1");
        assertEquals("2", client.ask("DBSIZE"));
        assertEquals(new TreeSet<>(List.of("shared", "last:set")), listed("*"));
        assertEquals("[\"shared\"]", client.ask("KEYS", "sh*"));
        assertTrue(List.of("\"shared\"", "\"last:set\"").contains(client.ask("RANDOMKEY")));
        client.ask("SELECT", "2");
        assertEquals("0", client.ask("DBSIZE"));
        assertEquals("nil", client.ask("RANDOMKEY"));
        String info = client.ask("INFO", "keyspace");
        assertTrue(info.contains("db0:keys=2,expires=1,") && info.contains("db1:keys=2,expires=0,"), info);
        assertTrue(!info.contains("db2"), info);
    }

    private Set<String> listed(String pattern) throws IOException {
        TreeSet<String> keys = new TreeSet<>();
        String page = client.ask("SCAN", "0", "MATCH", pattern, "COUNT", "1000");
        for (String key :
                page.substring(page.indexOf('[', 1) + 1, page.length() - 2).split(", ", -1)) {
            keys.add(key.replace("\"", ""));
        }
        return keys;
    }

    @Test
    void flushesOneDatabaseOrAll() throws IOException {
        fill();
        client.ask("SELECT", "1");
        assertEquals("OK", client.ask("FLUSHDB"));
        assertEquals("0", client.ask("DBSIZE"));
        client.ask("SET", "again", "x");
        client.ask("SELECT", "0");
        assertEquals("2", client.ask("DBSIZE"));
        assertEquals("OK", client.ask("FLUSHALL"));
        assertEquals("\"# Keyspace\r\n\"", client.ask("INFO", "keyspace"));
    }

    @Test
    void movesAndCopiesBetweenDatabases() throws IOException {
        fill();
        assertEquals("0", client.ask("MOVE", "shared", "1"), "it exists there");
        assertEquals("0", client.ask("MOVE", "missing", "1"));
        assertEquals("1", client.ask("MOVE", "only0", "1"));
        assertEquals("0", client.ask("EXISTS", "only0"));
        assertEquals("-ERR source and destination objects are the same", client.ask("MOVE", "shared", "0"));
        assertEquals("-ERR DB index is out of range", client.ask("MOVE", "shared", "16"));
        assertEquals("1", client.ask("COPY", "shared", "shared", "DB", "3"));
        assertEquals("0", client.ask("COPY", "shared", "shared", "DB", "1"));
        assertEquals("1", client.ask("COPY", "shared", "shared", "DB", "1", "REPLACE"));
        client.ask("SELECT", "1");
        assertEquals("\"in 0\"", client.ask("GET", "shared"));
        long left = Long.parseLong(client.ask("TTL", "only0"));
        assertTrue(left > 900 && left <= 1000, "the expiry comes along: " + left);
        client.ask("SELECT", "3");
        assertEquals("\"in 0\"", client.ask("GET", "shared"));
    }

    @Test
    void newConnectionAndResetSelectDatabase0() throws IOException {
        fill();
        client.ask("SELECT", "1");
        assertTrue(client.ask("CLIENT", "INFO").contains(" db=1 "));
        client.ask("RESET");
        assertEquals("\"in 0\"", client.ask("GET", "shared"));
        assertEquals("-ERR DB index is out of range", client.ask("SELECT", "16"));
        assertEquals("-ERR DB index is out of range", client.ask("SELECT", "-1"));
        assertEquals("-ERR value is not an integer or out of range", client.ask("SELECT", "one"));
    }

    @Test
    void refusesNamesThatWouldBeKeysOfAnotherDatabase() throws IOException {
        byte[] marked = Key.inDatabase(1, new byte[] {'k'}).bytes();
        client.send("*2\r\n$3\r\nGET\r\n$" + marked.length + "\r\n");
        client.socket().getOutputStream().write(marked);
        client.send("\r\n");
        assertTrue(client.read().startsWith("-ERR a key cannot begin with"));
    }

    @Test
    void aclRulesApplyInAllDatabases() throws IOException {
        fill();
        client.ask("ACL", "SETUSER", "app", "on", ">p", "~shared", "+@all");
        client.ask("AUTH", "app", "p");
        client.ask("SELECT", "1");
        assertEquals("\"in 1\"", client.ask("GET", "shared"));
        assertTrue(client.ask("GET", "only0").startsWith("-NOPERM"));
    }

    @Test
    void rejectedTransactionKeepsSelectedDatabase() throws IOException {
        client.ask("SELECT", "1");
        client.ask("MULTI");
        client.ask("SET", "a", "1");
        client.ask("INCR", "b");
        String refused = client.ask("EXEC");
        assertTrue(refused.matches("(?s)\\[-EXECABORT .*, -EXECABORT .*\\]"), refused);
        assertEquals("0", client.ask("DBSIZE"));
    }

    @Test
    void theClusterPortHasDatabase0Only() throws IOException {
        fill();
        try (RawClient ofCluster = fixture.connect()) {
            assertEquals("OK", ofCluster.ask("SELECT", "0"));
            assertTrue(ofCluster.ask("SELECT", "1").startsWith("-ERR SELECT is not allowed in cluster mode"));
            assertEquals("\"in 0\"", ofCluster.ask("GET", "shared"));
            assertEquals("-ERR MOVE is not allowed in cluster mode", ofCluster.ask("MOVE", "shared", "1"));
            assertTrue(ofCluster.ask("COPY", "shared", "other", "DB", "1").startsWith("-ERR "));
        }
    }

    @Test
    void theClusterPortListsAndDeletesDatabase0Only() throws IOException {
        client.ask("SET", "{t}a", "in 0");
        client.ask("SELECT", "1");
        client.ask("SET", "{t}b", "in 1");
        int wholeCluster = 0;
        for (int node = 0; node < 3; node++) {
            try (RawClient ofCluster = new RawClient(fixture.server(node).port())) {
                wholeCluster += Integer.parseInt(ofCluster.ask("DBSIZE"));
                assertTrue(!ofCluster.ask("KEYS", "*").contains("{t}b"));
                assertTrue(!ofCluster.ask("INFO", "keyspace").contains("db1"));
                String slot = ofCluster.ask("CLUSTER", "KEYSLOT", "{t}");
                assertEquals("1", ofCluster.ask("CLUSTER", "COUNTKEYSINSLOT", slot));
                assertEquals("[\"{t}a\"]", ofCluster.ask("CLUSTER", "GETKEYSINSLOT", slot, "10"));
            }
        }
        assertEquals(1, wholeCluster);
        for (int node = 0; node < 3; node++) {
            try (RawClient ofCluster = new RawClient(fixture.server(node).port())) {
                assertEquals("OK", ofCluster.ask("FLUSHALL"));
            }
        }
        assertEquals("\"in 1\"", client.ask("GET", "{t}b"));
        client.ask("SELECT", "0");
        assertEquals("nil", client.ask("GET", "{t}a"));
    }

    @Test
    void recordsClientsThatSelectWhileDatabasesAreDisabled() throws IOException {
        fixture.databases(false);
        client.ask("CLIENT", "SETNAME", "shop");
        for (int i = 0; i < 2; i++) {
            assertTrue(client.ask("SELECT", "1").startsWith("-ERR DB index is out of range"));
        }
        assertEquals("OK", client.ask("SELECT", "0"));
        assertEquals("[\"databases\", \"1\"]", client.ask("CONFIG", "GET", "databases"));
        List<RefusedSelects.Refused> refused =
                fixture.server(0).statistics().refusedSelects().all();
        assertEquals(1, refused.size());
        assertEquals(
                new RefusedSelects.Program("127.0.0.1", "default", "shop", 1),
                refused.getFirst().program());
        assertEquals(2, refused.getFirst().count());
    }
}
