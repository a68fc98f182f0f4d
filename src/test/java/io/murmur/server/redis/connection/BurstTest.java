package io.murmur.server.redis.connection;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Pipelines whose commands form bursts, and whose writes are combined, work like the same commands sent one by one.
final class BurstTest {
    private static final int PIPELINES = 25;

    /// `%k` stands for one of a few keys, `%n` for a number and `%v` for a value of any size.
    private static final List<String> COMMANDS = List.of(
            "GET %k",
            "SET %k %n",
            "SET %k %v",
            "SET %k %n NX",
            "SET %k %n GET",
            "SET %k %n WRONG",
            "SET %k",
            "INCR %k",
            "HSET %k %n %v",
            "ZADD %k %n %n",
            "RPUSH %k %n",
            "LRANGE %k 0 -1",
            "DEL %k",
            "PING");

    @TempDir
    private Path folder = Path.of("");

    private RaftServer start(String name) throws IOException {
        return new RaftServer(
                folder.resolve(name),
                new Namespaces(
                        TestNamespace.active("default", 1, 1),
                        List.of(
                                Namespace.raft("raft", 1, true),
                                Namespace.raft("spread", 1, false),
                                Namespace.spread("bank", 1, CommitProtocol.TWO_PHASE))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "spread", "bank"})
    void hasTheRepliesAndStatisticsOfSingleCommands(String namespace) throws IOException {
        Random random = new Random(namespace.hashCode());
        try (RaftServer pipelined = start("pipelined");
                RaftServer single = start("single");
                RawClient fast = pipelined.connect();
                RawClient slow = single.connect()) {
            for (int round = 0; round < PIPELINES; round++) {
                List<List<String>> pipeline = randomPipeline(random, namespace);
                fast.send(pipeline.stream().map(RawClient::command).collect(Collectors.joining()));
                for (List<String> command : pipeline) {
                    assertEquals(slow.askExact(command.toArray(String[]::new)), fast.readExact(), "round " + round);
                }
            }
            assertEquals(countsOf(slow), countsOf(fast));
        }
    }

    @Test
    void publishesTheKeyspaceEventsOfSingleCommands() throws IOException {
        Random random = new Random(1);
        List<List<String>> commands = Stream.generate(() -> randomPipeline(random, "raft"))
                .limit(8)
                .flatMap(List::stream)
                .toList();

        List<String> expected = eventsOf(commands, 1);

        assertTrue(expected.size() > 50, expected::toString);
        assertEquals(expected, eventsOf(commands, 64));
    }

    private List<String> eventsOf(List<List<String>> commands, int depth) throws IOException {
        try (RaftServer server = start("depth-" + depth);
                RawClient writer = server.connect();
                RawClient subscriber = server.connect()) {
            writer.ask("CONFIG", "SET", "notify-keyspace-events", "EA");
            subscriber.ask("PSUBSCRIBE", "*");
            for (List<List<String>> pipeline :
                    commands.stream().gather(Gatherers.windowFixed(depth)).toList()) {
                writer.send(pipeline.stream().map(RawClient::command).collect(Collectors.joining()));
                for (int reply = 0; reply < pipeline.size(); reply++) {
                    writer.readExact();
                }
            }
            writer.ask("SET", "raft:end", "1");
            List<String> events = new ArrayList<>();
            do {
                events.add(subscriber.read());
            } while (!events.getLast().contains("raft:end"));
            return events;
        }
    }

    private static List<List<String>> randomPipeline(Random random, String namespace) {
        List<List<String>> pipeline = new ArrayList<>();
        for (int kinds = 1 + random.nextInt(4); kinds > 0; kinds--) {
            String pattern = COMMANDS.get(random.nextInt(COMMANDS.size()));
            for (int count = 1 + random.nextInt(random.nextInt(12) == 0 ? 200 : 24); count > 0; count--) {
                pipeline.add(Stream.of(pattern.split(" ", -1))
                        .map(word -> switch (word) {
                            case "%k" -> namespace + ":" + random.nextInt(6);
                            case "%n" -> String.valueOf(random.nextInt(9));
                            case "%v" -> "v".repeat(random.nextInt(random.nextInt(8) == 0 ? 3_000 : 300));
                            default -> word;
                        })
                        .toList());
            }
        }
        return pipeline;
    }

    /// Returns the lines of `INFO` that count commands and errors, without their times.
    private static List<String> countsOf(RawClient client) throws IOException {
        List<String> counts = client.ask("INFO", "commandstats", "errorstats", "stats")
                .lines()
                .filter(line -> line.matches("(cmdstat|errorstat|total_commands|total_error|keyspace)_.*"))
                .map(line -> line.replaceAll("usec[a-z_]*=[0-9.]+", ""))
                .toList();
        assertTrue(counts.size() > 8, counts::toString);
        return counts;
    }

    /// The replies are larger than the memory that was counted for their requests, and than the socket's buffers.
    @Test
    void deliversLargeRepliesInOrder() throws IOException {
        try (RaftServer server = start("node");
                RawClient client = server.connect()) {
            List<String> values = List.of("a".repeat(200_000), "b", "c".repeat(70_000));
            for (int key = 0; key < values.size(); key++) {
                assertEquals("OK", client.ask("SET", "raft:" + key, values.get(key)));
            }
            client.send("GET raft:0\r\nGET raft:1\r\nGET raft:2\r\n".repeat(100));
            for (int read = 0; read < 300; read++) {
                assertEquals('"' + values.get(read % values.size()) + '"', client.read());
            }
        }
    }

    @Test
    void followsChangesOfTheSessionInsideAPipeline() throws IOException {
        try (RaftServer server = start("node");
                RawClient client = server.connect()) {
            String increments = "INCR raft:n\r\n".repeat(3);
            client.send(String.join(
                    increments,
                    "",
                    "SELECT 1\r\n",
                    "CLIENT REPLY SKIP\r\n",
                    "MULTI\r\n",
                    "DISCARD\r\nSELECT 0\r\n",
                    ""));
            List<String> replies = new ArrayList<>();
            while (replies.size() < 18) {
                replies.add(client.read());
            }
            assertEquals("1 2 3 OK 1 2 3 5 6 OK QUEUED QUEUED QUEUED OK OK 4 5 6", String.join(" ", replies));
        }
    }
}
