package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.TrackingClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the expiry of hash fields in each kind of namespace, on a server with real storage and a real clock.
@Execution(ExecutionMode.CONCURRENT)
final class ExpiringFieldsTest {

    private static final Namespaces NAMESPACES = new Namespaces(
            TestNamespace.active("default", 1, 1),
            List.of(
                    Namespace.raft("raft", 1, true),
                    Namespace.paxos("paxos", 1),
                    Namespace.spread("bank", 1, CommitProtocol.TWO_PHASE)));

    private static final String FAR = "4102444800000";

    @TempDir
    private Path folder = Path.of("");

    private RaftServer server;
    private RawClient client;

    @BeforeEach
    void open() throws IOException {
        server = new RaftServer(folder.resolve("node"), NAMESPACES, 8 << 20);
        client = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private String ask(String command) throws IOException {
        return client.ask(command.split(" ", -1));
    }

    private RawClient subscribe(String key) throws IOException {
        ask("CONFIG SET notify-keyspace-events Kgh");
        RawClient subscriber = server.connect();
        subscriber.ask("SUBSCRIBE", "__keyspace@0__:" + key);
        return subscriber;
    }

    private static void assertEvents(RawClient subscriber, String... events) throws IOException {
        for (String event : events) {
            String message = subscriber.read();
            assertTrue(message.endsWith('"' + event + "\"]"), message + " in place of " + event);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft:h", "paxos:h"})
    void removesExpiredFieldsWithoutARead(String key) throws IOException {
        try (RawClient subscriber = subscribe(key)) {
            ask("HSET " + key + " a 1 b 2");
            assertEquals("[1]", ask("HPEXPIRE " + key + " 200 FIELDS 1 a"));
            assertEvents(subscriber, "hset", "hexpire", "hexpired");
            assertEquals("[\"b\"]", ask("HKEYS " + key));
            assertEquals("[1]", ask("HPEXPIRE " + key + " 200 FIELDS 1 b"));
            assertEvents(subscriber, "hexpire", "hexpired", "del");
            assertEquals("[]", ask("KEYS *"));
        }
    }

    /// One round removes at most 1,000 fields, and sends one event.
    @Test
    @Full
    void continuesAMassExpiryWithoutCommands() throws IOException {
        String fields = IntStream.range(0, 5_000).mapToObj(i -> " f" + i + " v").collect(Collectors.joining());
        ask("HSET raft:h stays v");
        try (RawClient subscriber = subscribe("raft:h")) {
            assertEquals("1", ask("HSETEX raft:h PX 100 FIELDS 5000" + fields));
            assertEvents(subscriber, "hset", "hexpire", "hexpired", "hexpired", "hexpired", "hexpired", "hexpired");
        }
        assertEquals("1", ask("HLEN raft:h"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft:h", "paxos:h"})
    @Full
    void keepsExpiryTimesAcrossRestart(String key) throws IOException {
        ask("HSETEX " + key + " PXAT " + FAR + " FIELDS 1 late 1");
        ask("HSETEX " + key + " PX 300 FIELDS 1 soon 1");
        close();
        open();
        assertEquals("[" + FAR + "]", ask("HPEXPIRETIME " + key + " FIELDS 1 late"));
        try (TrackingClient cache = TrackingClient.on(server.connect(), "NOLOOP")) {
            if (cache.ask("HEXISTS " + key + " soon").equals("1")) {
                cache.await(key);
            }
        }
        assertEquals("[\"late\"]", ask("HKEYS " + key));
    }

    /// With `NOLOOP` the client is not notified of its own write, but it must be notified of the expiry.
    @ParameterizedTest
    @ValueSource(strings = {"raft:h", "paxos:h"})
    @Full
    void invalidatesCachesWhenAFieldExpires(String key) throws IOException {
        try (TrackingClient cache = TrackingClient.on(server.connect(), "BCAST NOLOOP")) {
            cache.ask("HSET " + key + " a 1 b 2");
            assertEquals("[1]", cache.ask("HPEXPIRE " + key + " 100 FIELDS 1 a"));
            cache.await(key);
            assertEquals("nil", cache.ask("HGET " + key + " a"));
        }
    }

    @Test
    void keepsExpiryTimesWhenRenamedToAnotherGroup() throws IOException {
        String fields = IntStream.range(0, 300).mapToObj(i -> " f" + i + " v").collect(Collectors.joining());
        ask("HSETEX bank:{a} PXAT " + FAR + " FIELDS 300" + fields);
        assertEquals("OK", ask("RENAME bank:{a} bank:{b}"));
        try (RawClient subscriber = subscribe("bank:{b}")) {
            ask("MULTI");
            ask("HPEXPIRE bank:{b} 100 FIELDS 1 f1");
            ask("EXISTS bank:{a}");
            assertEquals("[[1], 0]", ask("EXEC"));
            assertEvents(subscriber, "hexpire", "hexpired");
        }
        assertEquals("[-2, " + FAR + "]", ask("HPEXPIRETIME bank:{b} FIELDS 2 f1 f2"));
    }

    @Test
    void leaderlessKeysHaveOnlyTheFormsWithoutACondition() throws IOException {
        ask("HSET plain a 1");
        assertEquals("[1]", ask("HEXPIRE plain 900 FIELDS 1 a"));
        assertEquals("1", ask("HSETEX plain FIELDS 1 a 2"));
        assertEquals("[\"2\"]", ask("HGETEX plain FIELDS 1 a"));
        for (String command : List.of("HEXPIRE plain 9 NX FIELDS 1 a", "HSETEX plain FXX FIELDS 1 a 2")) {
            String reply = ask(command);
            assertTrue(reply.startsWith("-NOTSUPPORTED") && reply.contains("protocol = raft"), reply);
        }
    }
}
