package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.comparison.RedisDifferences;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.ReplyReader;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.opentest4j.AssertionFailedError;

/// Sends the same random commands to the engine and to a real Redis. Compares all replies, the keyspace events, and
/// which commands change a watched key. After each `DUMP`, both sides restore both payloads.
///
/// Use `-Dmurmur.commands=100000` to send more commands, and `-Dmurmur.seed=7` to run only one seed.
/// [RedisDifferences] lists the allowed differences, and [RandomCommands] lists the cases that are not generated.
@Execution(ExecutionMode.CONCURRENT)
final class RedisRepliesTest {

    /// The default tier runs twelve seeds, so that each family of commands is the main one of some seed.
    private static final int COMMANDS = Integer.getInteger("murmur.commands", Tier.choose(3_000, 20_000));

    private static final int COMMANDS_PER_SEED = 500;
    private static final Pattern KEY =
            Pattern.compile("(k|list|hash|z?set|stream|sketch|wide)\\d|bits|lex|capped|places\\d?");

    /// The commands that follow Redis 8. [FieldExpiryTest] has the replies of that version to these commands.
    private static final String AS_IN_REDIS_8 = "HP?(EXPIRE.*|TTL)|HPERSIST|H[GS]ETEX|HGETDEL";

    /// The command that only Valkey has. `ConditionalWritesTest` has its replies.
    private static final String OF_VALKEY = "DELIFEQ";

    @Test
    void repliesMatchRedis(@TempDir Path folder) throws IOException {
        compare(folder, RealRedis.Release.REDIS_7_4, RandomCommands.FAMILIES, COMMANDS);
    }

    @Test
    void laterCommandsMatchRedis8(@TempDir Path folder) throws IOException {
        compare(folder, RealRedis.Release.REDIS_8, RandomCommands.FAMILIES_OF_REDIS_8, COMMANDS / 4);
    }

    private static void compare(Path folder, RealRedis.Release release, List<List<String>> families, int count)
            throws IOException {
        Integer only = Integer.getInteger("murmur.seed");
        int to = only == null ? Math.ceilDiv(count, COMMANDS_PER_SEED) : only + 1;
        List<String> failures = new ArrayList<>();
        try (RealRedis server = new RealRedis(folder, release)) {
            for (int seed = only == null ? 0 : only; seed < to; seed++) {
                try (RawClient redis = new RawClient(server.port());
                        RawClient watcher = new RawClient(server.port());
                        EventCollector events = new EventCollector(new RawClient(server.port()))) {
                    RespVersion protocol = seed % 2 == 0 ? RespVersion.RESP2 : RespVersion.RESP3;
                    new Comparison(redis, watcher, events, new MemoryKeys(), protocol, new Random(seed))
                            .run(new RandomCommands(new Random(seed), families));
                } catch (AssertionFailedError | CommandDefect failure) {
                    failures.add("seed " + seed + ": " + failure.getMessage());
                }
            }
        }
        assertTrue(failures.isEmpty(), String.join("\n", failures));
    }

    @Test
    void engineAndGeneratorCoverEveryCommandWithKeys() throws IOException {
        Engine engine = new Engine(1);
        List<String> templates = Stream.concat(
                        RandomCommands.FAMILIES.stream(), RandomCommands.FAMILIES_OF_REDIS_8.stream())
                .flatMap(List::stream)
                .toList();
        try (InputStream in = Objects.requireNonNull(CommandTable.class.getResourceAsStream(CommandTable.RESOURCE))) {
            List<String> missing =
                    CommandTable.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)).all().stream()
                            .filter(facts -> facts.keys().hasKeys())
                            .filter(CommandFacts::isServed)
                            .map(CommandFacts::name)
                            .filter(name -> !name.matches("KV\\..*|WATCH|EVAL.*|FCALL.*|SPUBLISH|S(UN)?SUBSCRIBE"))
                            .filter(name -> !engine.hasCommand(
                                            Request.of(name.split(" ", -1)).bytesAt(0))
                                    || !(name.matches(AS_IN_REDIS_8)
                                            || name.equals(OF_VALKEY)
                                            || templates.stream()
                                                    .anyMatch(template -> template.startsWith(name + " "))))
                            .toList();
            assertEquals(List.of(), missing);
        }
    }

    private record Comparison(
            RawClient redis,
            RawClient watcher,
            EventCollector told,
            MemoryKeys keys,
            RespVersion protocol,
            Random random) {

        void run(RandomCommands commands) throws IOException {
            redis.askExact("FLUSHALL");
            redis.askExact("HELLO", Integer.toString(protocol.number()));
            for (int count = 0; count < COMMANDS_PER_SEED; count++) {
                List<String> command = commands.next();
                if (compareWhileWatching(command) instanceof Reply.Bulk payload
                        && command.getFirst().equals("DUMP")) {
                    swap(command.get(1), payload.bytes());
                }
            }
            compare("KEYS", "*");
            compare("KEYS", "[a-l]*[0-2]");
            compare("DBSIZE");
            assertEquals(List.of(), keys.pagesLeftWithoutKeys());
        }

        /// Compares a command, and also whether it invalidates a `WATCH`.
        private Reply compareWhileWatching(List<String> command) throws IOException {
            List<String> named = command.stream().filter(KEY.asMatchPredicate()).toList();
            String watched = named.isEmpty() ? "k0" : named.get(random.nextInt(named.size()));
            // Deletes the key if it has expired, as WATCH does.
            keys.run("EXISTS", watched);
            watcher.askExact("WATCH", watched);
            Reply reply = compare(command.toArray(String[]::new));
            watcher.askExact("MULTI");
            boolean breaksThere = watcher.askExact("EXEC").startsWith("*-1");
            boolean breaksHere = keys.last().triggersWatch(Key.of(watched));
            if (!RedisDifferences.mayBreakWatchAlone(command, breaksHere)) {
                assertEquals(breaksThere, breaksHere, "whether " + command + " breaks WATCH " + watched);
            }
            return reply;
        }

        private Reply compare(String... words) throws IOException {
            List<String> command = List.of(words);
            String line = String.join(" ", command);
            Request request = Request.of(words);
            Reply reply = keys.run(request, new Client(0, protocol == RespVersion.RESP3, "", ""));
            String theirs = keys.last().takeBlocked() == null ? redis.askExact(request) : askWithoutWaiting(request);
            RedisDifferences.assertSameReply(command, theirs, ReplyReader.exactOf(reply, protocol), line);
            List<String> theirEvents = told.take(redis);
            if (!RedisDifferences.mayCauseOtherEvents(command)) {
                assertEquals(theirEvents, events(), line);
            }
            // A failed command may only delete rows that have expired.
            assertTrue(
                    !(reply instanceof Reply.Failure)
                            || keys.last().changes().values().stream().allMatch(Objects::isNull),
                    line);
            return reply;
        }

        /// Sends a command to Redis in a transaction, where a blocking command replies at once.
        private String askWithoutWaiting(Request request) throws IOException {
            redis.askExact("MULTI");
            redis.askExact(request);
            return ReplyReader.elementsOf(redis.askExact("EXEC")).getFirst();
        }

        private void swap(String key, byte[] ours) throws IOException {
            String dumped = redis.askExact("DUMP", key);
            byte[] theirs = dumped.substring(dumped.indexOf('\n') + 1, dumped.length() - 2)
                    .getBytes(StandardCharsets.ISO_8859_1);
            restoreOnBothSides(key, theirs);
            compareContent(key);
            restoreOnBothSides(key, ours);
            // After loading Murmur's payload, Redis chooses the encoding again.
            assertEquals(
                    redis.askExact("OBJECT", "ENCODING", key),
                    ReplyReader.exactOf(keys.run("OBJECT", "ENCODING", key), protocol),
                    key);
            compareContent(key);
        }

        private void restoreOnBothSides(String key, byte[] payload) throws IOException {
            assertEquals(Replies.OK, keys.run(MemoryKeys.restoring(key, payload), Client.forDatabase(0)), key);
            assertEquals("+OK\r\n", redis.askExact(MemoryKeys.restoring(key, payload)), key);
            assertEquals(told.take(redis), events(), key);
        }

        private void compareContent(String key) throws IOException {
            // In Redis, the header of a HyperLogLog may contain a cached count.
            compare(key.startsWith("sketch") ? "PFCOUNT" : "GET", key);
            compare("LRANGE", key, "0", "-1");
            compare("HGETALL", key);
            compare("SMEMBERS", key);
            compare("ZRANGE", key, "0", "-1", "WITHSCORES");
            compare("XINFO", "STREAM", key, "FULL", "COUNT", "0");
            compare("XREVRANGE", key, "+", "-");
        }

        private List<String> events() {
            return keys.last().notices().stream()
                    .map(Notice.KeyEvent.class::cast)
                    .filter(one -> one.kind() != Notice.EXPIRED)
                    .map(one -> "__keyevent@" + one.key().database() + "__:" + one.event() + " "
                            + Value.ofOwned(one.key().name()))
                    .toList();
        }
    }
}
