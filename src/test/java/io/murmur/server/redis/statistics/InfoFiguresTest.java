package io.murmur.server.redis.statistics;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the statistics of `INFO` and `CLIENT LIST` in each kind of namespace.
final class InfoFiguresTest {

    /// The expected hits and misses of each command. Redis 7.2 counts the same, except that it also counts the keys
    /// that `SCAN` filters by type. `@` stands for the prefix of the keys.
    private static final String LOOKUPS = """
        0 0 SET @text 1
        0 0 HSET @hash a 1
        0 0 SADD @set a
        0 0 ZADD @ranks 1 a
        0 0 PFADD @seen a
        0 0 INCR @number
        0 0 EXPIRE @text 1000
        0 0 SET @gone 1
        0 0 DEL @gone
        1 0 GET @text
        0 1 GET @gone
        1 0 GET @hash
        2 1 MGET @text @none @text
        2 1 EXISTS @text @none @hash
        1 0 GETEX @text EX 1000
        1 0 STRLEN @text
        1 0 GETRANGE @text 0 1
        1 0 GETBIT @text 0
        1 0 BITCOUNT @text
        1 0 TYPE @set
        0 1 TTL @none
        1 0 PTTL @text
        1 0 DUMP @hash
        1 0 OBJECT ENCODING @text
        0 0 MEMORY USAGE @text
        1 0 HGET @hash missing
        0 1 HGETALL @none
        1 0 HSCAN @hash 0
        1 0 SMEMBERS @set
        1 1 SUNION @set @none
        1 0 ZSCORE @ranks a
        1 0 ZRANGE @ranks 0 -1
        1 0 PFCOUNT @seen
        0 0 SCAN 0 TYPE string
        0 0 INFO keyspace
        """;

    private static final String RAFT_LOOKUPS = """
        0 0 RPUSH @list a b
        0 0 XADD @stream 1-1 a b
        0 0 GEOADD @places 1 1 a
        1 0 LRANGE @list 0 -1
        0 1 LLEN @none
        1 0 LPOS @list a
        1 0 SORT_RO @list ALPHA
        1 0 XRANGE @stream - +
        1 0 XINFO STREAM @stream
        1 0 GEOPOS @places a
        1 0 GEOSEARCH @places FROMMEMBER a BYRADIUS 1 km
        1 1 LCS @text @none
        1 1 ZUNION 2 @ranks @none
        1 0 GETSET @text 2
        1 0 GETDEL @number
        1 1 EVAL redis.call('GET',KEYS[1]);redis.call('SET',KEYS[1],1);redis.call('GET',KEYS[2]) 2 @text @none
        1 0 EVAL_RO redis.call('BITCOUNT',KEYS[1]) 1 @text
        0 0 MULTI
        0 0 GET @text
        0 0 GET @none
        1 1 EXEC
        """;

    @TempDir
    private Path folder = Path.of("");

    private RaftServer server;
    private RawClient client;
    private RawClient observer;

    @BeforeEach
    void open() throws IOException {
        server = new RaftServer(folder.resolve("node"));
        client = server.connect();
        observer = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        observer.close();
        server.close();
    }

    private String find(String pattern, String... command) {
        try {
            String text = observer.ask(command);
            Matcher found = Pattern.compile(pattern).matcher(text);
            assertTrue(found.find(), () -> pattern + " is not in " + text);
            return found.group(1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String info(String section, String field) {
        return find("\n" + Pattern.quote(field) + ":([^\r]*)", "INFO", section);
    }

    private long stat(String field) {
        return Long.parseLong(info("stats", field));
    }

    private String listed(String id, String field) {
        return find(" " + field + "=(\\S*)", "CLIENT", "LIST", "ID", id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain:", "raft:", "spread:{tag}"})
    void countsHitsAndMisses(String prefix) throws IOException {
        List<String> expected = (prefix.equals("plain:") ? LOOKUPS : LOOKUPS + RAFT_LOOKUPS)
                .lines()
                .toList();
        List<String> counted = new ArrayList<>();
        for (String line : expected) {
            long hits = stat("keyspace_hits");
            long misses = stat("keyspace_misses");
            String command = line.substring("0 0 ".length());
            client.ask(command.replace("@", prefix).split(" ", -1));
            counted.add((stat("keyspace_hits") - hits) + " " + (stat("keyspace_misses") - misses) + " " + command);
        }
        counted.removeAll(expected);
        assertEquals(List.of(), counted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain:", "raft:"})
    void countsReadOfExpiredKeyAsMiss(String prefix) throws IOException {
        client.ask("SET", prefix + "key", "v", "PXAT", "1");
        assertEquals("nil", client.ask("GET", prefix + "key"));
        assertEquals(List.of(0L, 1L), List.of(stat("keyspace_hits"), stat("keyspace_misses")));
    }

    @Test
    void countsKeysThatExpireUnread() throws IOException {
        client.ask("SET", "raft:deleted", "v", "EX", "1000");
        client.ask("DEL", "raft:deleted");
        client.ask("SET", "raft:short", "v", "PX", "50");
        client.ask("SET", "spread:short", "v", "PX", "50");
        await("both have expired", () -> stat("expired_keys") >= 2);
        assertEquals("nil", client.ask("GET", "raft:short"));
        assertEquals(2, stat("expired_keys"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain:", "raft:"})
    void countsCallsAndErrorsByName(String prefix) throws IOException {
        client.ask("SADD", prefix + "set", "a");
        client.ask("GET", prefix + "none");
        client.ask("get", prefix + "set");
        client.ask("GET");
        client.ask("NOSUCH");
        client.ask("CLIENT", "ID");
        String get = info("commandstats", "cmdstat_get");
        assertTrue(get.matches("calls=2,usec=[1-9]\\d*,usec_per_call=[0-9.]+,rejected_calls=1,failed_calls=1"), get);
        assertTrue(info("all", "cmdstat_client|id").startsWith("calls=1,"));
        assertTrue(
                info("latencystats", "latency_percentiles_usec_get").matches("p50=[0-9.]+,p99=[0-9.]+,p99.9=[0-9.]+"));
        assertEquals("count=1", info("errorstats", "errorstat_WRONGTYPE"));
        assertEquals("count=2", info("default", "errorstat_ERR"));
        assertEquals(3, stat("total_error_replies"));
        assertFalse(observer.ask("INFO", "all").matches("(?is).*cmdstat_(nosuch|unknown).*"));
        assertFalse(observer.ask("INFO").contains("cmdstat_"));
    }

    @Test
    void measuresRatesBetweenSamples() throws IOException {
        client.ask("PING");
        server.statistics().sample(0);
        for (int i = 0; i < 10; i++) {
            client.ask("PING");
        }
        server.statistics().sample(500_000_000);
        assertEquals(20, stat("instantaneous_ops_per_sec"));
        assertEquals("0.27", info("stats", "instantaneous_input_kbps"));
        assertEquals("0.14", info("stats", "instantaneous_output_kbps"));
    }

    /// `redis-cli --stat` looks for the first occurrence of a name, even as a part of a longer one.
    @ParameterizedTest
    @ValueSource(
            strings = {"used_memory", "connected_clients", "total_commands_processed", "total_connections_received"})
    @EnabledOnOs(OS.LINUX)
    void putsFieldsOfRedisCliBeforeLongerNames(String field) {
        String rest = find(field + "(.*)", "INFO");
        assertTrue(rest.matches(":[1-9]\\d*"), rest);
    }

    @Test
    void showsClientWhileItIsBlocked() throws IOException {
        String id = client.ask("CLIENT", "ID");
        assertEquals("0", info("clients", "blocked_clients"));
        client.send(RawClient.command(List.of("BLPOP", "raft:queue", "0")));
        await("it is blocked", () -> info("clients", "blocked_clients").equals("1"));
        assertEquals("b", listed(id, "flags"));
        observer.ask("RPUSH", "raft:queue", "job");
        assertTrue(client.read().contains("job"));
        assertEquals("0", info("clients", "blocked_clients"));
        assertEquals("N", listed(id, "flags"));
        assertTrue(info("commandstats", "cmdstat_blpop").startsWith("calls=1,usec=0,"));
    }

    @Test
    void forgetsBlockedClientThatDisconnects() throws IOException {
        client.send(RawClient.command(List.of("XREAD", "BLOCK", "0", "STREAMS", "raft:stream", "$")));
        await("it is blocked", () -> info("clients", "blocked_clients").equals("1"));
        client.close();
        await("it is gone", () -> info("clients", "blocked_clients").equals("0"));
    }

    @Test
    void countsWatchingAndSubscribedClients() throws IOException {
        client.ask("WATCH", "raft:a");
        assertEquals("1", info("clients", "watching_clients"));
        assertEquals("0", info("clients", "pubsub_clients"));
        client.ask("UNWATCH");
        client.ask("SUBSCRIBE", "news");
        assertEquals("0", info("clients", "watching_clients"));
        assertEquals("1", info("clients", "pubsub_clients"));
    }

    @Test
    void showsMemoryThatConnectionHolds() throws IOException {
        String id = client.ask("CLIENT", "ID");
        client.ask("MULTI");
        client.ask("SET", "raft:large", "x".repeat(500_000));
        assertTrue(Long.parseLong(listed(id, "multi-mem")) >= 500_000);
        assertTrue(Long.parseLong(info("memory", "mem_clients_normal")) >= 500_000);
        client.ask("EXEC");
        await("the memory is free", () -> listed(id, "tot-mem").equals("0"));
        client.send(RawClient.command(List.of("GET", "raft:large")).repeat(40));
        await("replies are unread", () -> Long.parseLong(listed(id, "omem")) > 0);
    }
}
