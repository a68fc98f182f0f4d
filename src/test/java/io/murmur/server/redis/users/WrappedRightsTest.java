package io.murmur.server.redis.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that key permissions also apply in transactions, scripts and wrapper commands. In the commands, `$` stands
/// for the prefix of the keys. The user may only write `$w`, and only read `$r`.
final class WrappedRightsTest {

    private static final List<String> READS =
            List.of("SET $w x GET", "BITFIELD $w GET u8 0", "SETBIT $w 1 0", "BITOP OR $own $w", "KV.GET $w");
    private static final List<String> WRAPPERS = List.of(
            "", "KV.DELAYS ", "KV.ONCE # ", "KV.ONCE # SEQ 1 ", "KV.FENCE 1 ", "KV.DELAYS KV.ONCE # SEQ 1 KV.FENCE 1 ");
    private static final String SCRIPT = "EVAL return(redis.call(unpack(ARGV))) 1 $own ";
    private static final String DENIED = "No permissions to access a key";

    private RaftServer server;
    private RawClient admin;
    private RawClient user;
    private String namespace = "raft";
    private int ids;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        List<Namespace> named = List.of(
                Namespace.raft("raft", 1, true),
                Namespace.raft("spread", 1, false),
                Namespace.spread("three", 1, CommitProtocol.THREE_PHASE),
                Namespace.paxos("paxos", 1));
        server = new RaftServer(directory, new Namespaces(TestNamespace.active("default", 1, 1), named));
        admin = server.connect();
        user = server.connect();
        assertEquals("OK", ask(admin, "ACL SETUSER u on nopass +@all %W~*w %R~*r ~*own"));
        assertEquals("OK", ask(user, "AUTH u any"));
    }

    @AfterEach
    void close() throws IOException {
        user.close();
        admin.close();
        server.close();
    }

    /// Sends a command and returns the reply. Each `#` in the command is replaced by a new operation id.
    private String ask(RawClient client, String line) throws IOException {
        return client.ask(
                line.replace("$", namespace + ":{t}").replace("#", "id" + ++ids).split(" ", -1));
    }

    private void assertHas(String part, RawClient client, String line) throws IOException {
        String reply = ask(client, line);
        assertTrue(reply.contains(part), line + ": " + reply);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "spread", "three", "paxos"})
    void writerCannotReadThroughWrappersOrScripts(String name) throws IOException {
        namespace = name;
        assertEquals("OK", ask(user, "SET $w private"));
        for (String wrapper : WRAPPERS) {
            for (String read : READS) {
                assertHas(DENIED, user, wrapper + read);
                assertHas(DENIED, user, wrapper + SCRIPT + read);
                assertHas(DENIED, admin, "ACL DRYRUN u " + wrapper + read);
            }
            assertEquals("OK", ask(admin, "ACL DRYRUN u " + wrapper + "SET $w x"));
        }
        assertHas("private", admin, "GET $w");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "spread", "three"})
    void writerCannotReadInTransactions(String name) throws IOException {
        namespace = name;
        assertEquals("OK", ask(user, "SET $w private"));
        for (String end : List.of("EXEC", "KV.ONCE # EXEC", "KV.ONCE # SEQ 1 EXEC")) {
            for (String read : READS) {
                for (String line : List.of(read, SCRIPT + read)) {
                    ask(user, "MULTI");
                    ask(user, name.equals("three") ? "MSET three:{a}own 1 three:{b}own 1" : "SET $own 1");
                    ask(user, line);
                    assertHas(DENIED, user, end);
                }
            }
        }
        assertHas("private", admin, "GET $w");
    }

    @Test
    void readerUsesBitsWithoutChangingThem() throws IOException {
        assertEquals("[0]", ask(user, "BITFIELD $r GET u8 800"));
        assertEquals("0", ask(admin, "EXISTS $r"));
        ask(admin, "SET $r a");
        assertEquals("[97]", ask(user, SCRIPT + "BITFIELD $r GET u8 0"));
        assertEquals("1", ask(user, "BITOP OR $w $r"));
        assertHas(DENIED, user, "BITFIELD $r GET u8 0 SET u8 0 1");
        assertHas(DENIED, user, "KV.FENCE 1 GET $r");
        assertHas(DENIED, admin, "ACL DRYRUN u KV.FENCE 1 GET $r");
    }

    @Test
    void sortPatternsNeedTheRightToReadAllKeys() throws IOException {
        ask(admin, "RPUSH $r w");
        ask(admin, "SET $w private");
        for (String wrapper : WRAPPERS) {
            assertHas("denied", user, wrapper + "SORT $own ALPHA GET $*");
        }
        ask(admin, "ACL SETUSER u resetkeys %R~*r %W~*");
        assertHas("denied", user, "SORT_RO $r ALPHA BY $*");
        ask(admin, "ACL SETUSER u resetkeys %R~*");
        assertHas("private", user, "SORT_RO $r ALPHA BY $* GET $*");
    }

    @Test
    void dryRunNamesMalformedWrappers() throws IOException {
        assertHas("-ERR wrong number", admin, "ACL DRYRUN u KV.ONCE a SEQ 1");
        assertHas("-ERR Command 'NOSUCH' not found", admin, "ACL DRYRUN u KV.DELAYS NOSUCH");
        assertHas("only once", admin, "ACL DRYRUN u " + "KV.DELAYS ".repeat(4) + "PING");
    }
}
