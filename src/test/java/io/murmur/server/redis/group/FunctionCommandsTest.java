package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.machine.Value;
import io.murmur.script.Catalog;
import io.murmur.script.Library;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests functions in each kind of namespace, in wrappers and transactions, and on a node with outdated libraries.
final class FunctionCommandsTest {

    private static final List<String> KEYS = List.of("raft:a", "spread:a", "bank:{a}", "paxos:a");
    private static final Namespace LEADERLESS = TestNamespace.active("default", 1, 1);

    private final Path folder;
    private final RaftServer server;
    private final RawClient client;

    FunctionCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.server = new RaftServer(
                folder.resolve("node"),
                new Namespaces(
                        LEADERLESS,
                        List.of(
                                Namespace.raft("raft", 1, true),
                                Namespace.raft("spread", 1, false),
                                Namespace.spread("bank", 1, CommitProtocol.THREE_PHASE),
                                Namespace.paxos("paxos", 1))));
        this.client = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    /// Returns a library whose function `add` adds `amount` to each key, and returns the last sum.
    private static String library(int amount) {
        return """
            #!lua name=lib
            redis.register_function('add', function(keys)
              local sum = 0
              for _, key in ipairs(keys) do sum = redis.call('incrby', key, %d) end
              return sum
            end)
            redis.register_function{function_name = 'get', flags = {'no-writes'},
                                    callback = function(keys) return redis.call('get', keys[1]) end}
            redis.register_function('flush', function() return redis.call('flushdb') end)
            """.formatted(amount);
    }

    private void load(int amount) throws IOException {
        assertEquals("\"lib\"", client.ask("FUNCTION", "LOAD", "REPLACE", library(amount)));
    }

    private String ask(String line) throws IOException {
        return client.ask(line.split(" ", -1));
    }

    private void assertSays(String part, String line) throws IOException {
        String reply = ask(line);
        assertTrue(reply.contains(part), line + ": " + reply);
    }

    @Test
    void callsFunctionsWhereverScriptsRun() throws IOException {
        load(1);
        for (String key : KEYS) {
            assertEquals("1", ask("FCALL add 1 " + key));
            for (int attempt = 0; attempt < 2; attempt++) {
                assertEquals("2", ask("KV.ONCE id FCALL add 1 " + key));
                assertEquals("3", ask("KV.ONCE " + key + " SEQ 1 FCALL add 1 " + key));
            }
            assertEquals("4", ask("KV.FENCE 5 FCALL add 1 " + key));
            assertSays("-FENCED", "KV.FENCE 4 FCALL add 1 " + key);
            assertSays("\"4\"", "KV.DELAYS FCALL_RO get 1 " + key);
        }
        assertEquals("0", ask("FCALL add 0"));
        assertSays("-NOTSUPPORTED FCALL", "FCALL add 1 leaderless");
        assertSays("-CROSSSLOT", "FCALL add 2 spread:a spread:b");
        assertEquals("OK", ask("FLUSHALL"));
        load(10);
        for (String key : KEYS) {
            assertEquals("10", ask("FCALL add 1 " + key));
        }
    }

    @Test
    void callsFunctionsAcrossGroups() throws IOException {
        load(1);
        assertEquals("1", ask("FCALL add 2 bank:{a} bank:{b}"));
        assertEquals("2", ask("KV.ONCE id FCALL add 2 bank:{a} bank:{b}"));
        assertEquals("2", ask("KV.ONCE id FCALL add 2 bank:{a} bank:{b}"));
        ask("MULTI");
        ask("FCALL add 1 bank:{a}");
        ask("FCALL_RO get 1 bank:{b}");
        assertEquals("[3, \"2\"]", ask("EXEC"));
    }

    @Test
    void flushInAFunctionSparesOtherNamespaces() throws IOException {
        Namespaces namespaces =
                new Namespaces(Namespace.raft("default", 1, true), List.of(Namespace.raft("raft", 1, true)));
        try (RaftServer flushed = new RaftServer(folder.resolve("other"), namespaces);
                RawClient other = flushed.connect()) {
            other.ask("FUNCTION", "LOAD", library(1));
            assertEquals("OK", other.ask("FCALL", "flush", "0"));
            other.ask("SET", "raft:a", "1");
            assertTrue(other.ask("FCALL", "flush", "0").contains("since the namespace raft has keys"));
        }
    }

    @Test
    void refusesChangesInTransactionsAndWrappers() throws IOException {
        load(1);
        assertSays("-NOTSUPPORTED KV.ONCE", "KV.ONCE id FUNCTION FLUSH");
        ask("MULTI");
        ask("FCALL add 1 raft:a");
        ask("FUNCTION FLUSH");
        assertSays("FUNCTION FLUSH cannot be in a transaction", "EXEC");
        assertEquals("1", ask("FCALL add 1 raft:a"));
    }

    @Test
    void outdatedNodeRunsNothingAndWaitsWithItsReplies() throws IOException {
        load(1);
        Catalog.Versioned old = server.functions().current();
        assertEquals("OK", ask("FUNCTION DELETE lib"));
        Catalog.Versioned latest = server.functions().current();
        server.functions().set(old);
        for (String key : KEYS) {
            assertSays("-TRYAGAIN the latest functions", "FCALL add 1 " + key);
            assertSays("-TRYAGAIN the latest functions", "FCALL_RO get 1 " + key);
        }
        assertSays("-TRYAGAIN the latest functions", "FCALL add 2 bank:{a} bank:{b}");
        try (RawClient lister = server.connect();
                RawClient loader = server.connect()) {
            lister.send(RawClient.command(List.of("FUNCTION", "LIST", "LIBRARYNAME", "lib")));
            ask("MULTI");
            ask("SET raft:b 1");
            ask("FCALL add 1 raft:a");
            assertSays("-TRYAGAIN the latest functions", "EXEC");
            assertEquals("0", ask("EXISTS raft:b"));
            server.functions().set(latest);
            assertEquals("[]", lister.read());

            // According to the outdated copy, this library exists.
            server.functions().set(old);
            loader.send(RawClient.command(List.of("FUNCTION", "LOAD", library(2))));
            assertSays("-TRYAGAIN the latest functions", "FCALL add 1 paxos:a");
            server.functions().set(latest);
            assertEquals("\"lib\"", loader.read());
        }
        assertEquals("2", ask("FCALL add 1 raft:a"));
    }

    @Test
    void retryCompletesAnInterruptedChange() throws IOException {
        // The change was stored, but no group has heard of it.
        Library library = Library.load(Value.of(library(1)).bytes());
        server.functions().set(new Catalog.Versioned(Catalog.EMPTY.with(library, false), 1));
        assertEquals("-ERR Library 'lib' already exists", client.ask("FUNCTION", "LOAD", library(1)));
        server.functions().set(Catalog.Versioned.NONE);
        for (String key : KEYS) {
            assertSays("-TRYAGAIN the latest functions", "FCALL add 1 " + key);
        }
    }

    @Test
    void clusterPortAcceptsTheSameChangeFromEachMaster() throws IOException {
        try (RawClient cluster = server.connectToCluster()) {
            assertEquals("\"lib\"", cluster.ask("FUNCTION", "LOAD", library(1)));
            assertEquals("\"lib\"", cluster.ask("FUNCTION", "LOAD", library(1)));
            assertEquals("-ERR Library 'lib' already exists", cluster.ask("FUNCTION", "LOAD", library(2)));
            assertEquals("OK", cluster.ask("FUNCTION", "DELETE", "lib"));
            assertEquals("OK", cluster.ask("FUNCTION", "DELETE", "lib"));
        }
    }

    @Test
    void refusesFunctionsUntilAllMembersHaveThem() throws IOException {
        server.functions().setAvailable(false);
        for (String line : List.of("FUNCTION FLUSH", "FCALL add 1 raft:a", "KV.ONCE id FCALL_RO get 1 paxos:a")) {
            assertSays("-NOTSUPPORTED not all members", line);
        }
        assertEquals("[]", ask("FUNCTION LIST"));
    }

    @Test
    void clusterWithoutGroupsStoresFunctions() throws IOException {
        try (RaftServer leaderless = new RaftServer(folder.resolve("other"), new Namespaces(LEADERLESS, List.of()));
                RawClient other = leaderless.connect()) {
            assertEquals("\"lib\"", other.ask("FUNCTION", "LOAD", library(1)));
            assertTrue(other.ask("FUNCTION", "LIST").contains("\"add\""));
            assertTrue(other.ask("FCALL", "add", "1", "a").contains("conditions = best-effort"));
            assertEquals("OK", other.ask("FUNCTION", "DELETE", "lib"));
            assertEquals("[]", other.ask("FUNCTION", "LIST"));
        }
    }
}
