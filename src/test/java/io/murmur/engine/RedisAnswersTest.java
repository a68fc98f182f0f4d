package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.core.machine.Value;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Notice;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.opentest4j.AssertionFailedError;

/// Sends the same random commands to the engine and to a real Redis, and compares all answers and keyspace events. At
/// each `DUMP` both sides restore the payload of the other one, and go on with that.
///
/// `-Dmurmur.commands=100000` sends more, `-Dmurmur.seed=7` those of one seed. What may differ: [#DIFFERENCES],
/// remaining times by some seconds, and what [RandomCommands] leaves out.
@Execution(ExecutionMode.CONCURRENT)
final class RedisAnswersTest {
    private static final int COMMANDS = Integer.getInteger("murmur.commands", 20_000);
    private static final int COMMANDS_PER_SEED = 500;
    private static final long SECONDS_APART_MAX = 60;

    /// Takes what may differ out of the answers to commands that begin in some way.
    private record Difference(Pattern commands, UnaryOperator<String> without) {
        static Difference in(String commands, String part, UnaryOperator<String> replacement) {
            Pattern parts = Pattern.compile(part, Pattern.DOTALL);
            return new Difference(
                    Pattern.compile(commands),
                    answer -> parts.matcher(answer)
                            .replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found.group()))));
        }
    }

    private static final List<Difference> DIFFERENCES = List.of(
            // Doubles have the fewest digits, as since Redis 7.2.
            Difference.in(
                    "B?Z", "(?<=[\",])-?[0-9][0-9.e+-]*", real -> Double.toString(Double.parseDouble(real) + 0.0)),
            Difference.in(
                    "GEO",
                    "(?<=,)-?[0-9][0-9.e+-]*",
                    real -> Long.toString(Math.round(Double.parseDouble(real) * 1e11))),
            // The order is not defined.
            Difference.in(
                    "(KEYS|HGETALL|HKEYS|HVALS|.SCAN|.RAND\\w*|SMEMBERS|SPOP|SUNION|SINTER|SDIFF) ",
                    ".+",
                    RedisAnswersTest::unordered),
            Difference.in("GEO(RADIUS|SEARCH)(?!.*(ASC|DESC|COUNT \\d\\d?\\b))", ".+", RedisAnswersTest::unordered),
            // Each side has looked at the clock.
            Difference.in(
                    "XINFO|XPENDING", "(?<=(idle|seen-time)\"[,:] )\\d+|\\d+(?=, -?\\d+])", RedisAnswersTest::roughly),
            // Keys are stored in another way. The encoding in Redis also depends on what a key held earlier.
            Difference.in("XINFO", "(?<=radix-tree-(keys|nodes)\"[,:] )\\d+", _ -> "some"),
            Difference.in("MEMORY|OBJECT|DUMP", "^[\"1-9].*", _ -> "some"));

    @Test
    void answersAsRedisDoes(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isExecutable(RealRedis.PROGRAM), "redis-server is not installed");
        Integer only = Integer.getInteger("murmur.seed");
        int to = only == null ? COMMANDS / COMMANDS_PER_SEED : only + 1;
        List<String> failures = new ArrayList<>();
        try (RealRedis redis = new RealRedis(folder)) {
            for (int seed = only == null ? 0 : only; seed < to; seed++) {
                try {
                    new Comparison(redis, new MemoryKeys(), seed % 2 == 0 ? RespVersion.RESP2 : RespVersion.RESP3)
                            .run(seed);
                } catch (AssertionFailedError | CommandDefect failure) {
                    failures.add("seed " + seed + ": " + failure.getMessage());
                }
            }
        }

        assertTrue(failures.isEmpty(), String.join("\n", failures));
    }

    @Test
    void knowsAndDrawsEveryCommandWithKeys() throws IOException {
        Engine engine = new Engine(1);
        List<String> templates =
                RandomCommands.FAMILIES.stream().flatMap(List::stream).toList();
        try (InputStream in = Objects.requireNonNull(CommandTable.class.getResourceAsStream(CommandTable.RESOURCE))) {
            List<String> missing =
                    CommandTable.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)).all().stream()
                            .filter(facts -> facts.keys().hasAny())
                            .filter(facts -> facts.state() == CommandState.SERVED || facts.state() == CommandState.RAFT)
                            .map(CommandFacts::name)
                            .filter(name -> !name.matches("KV\\..*|WATCH|EVAL.*|FCALL.*|SPUBLISH|S(UN)?SUBSCRIBE"))
                            .filter(name -> !engine.knows(
                                            Request.of(name.split(" ", -1)).at(0))
                                    || templates.stream().noneMatch(template -> template.startsWith(name + " ")))
                            .toList();
            assertEquals(List.of(), missing);
        }
    }

    private record Comparison(RealRedis redis, MemoryKeys keys, RespVersion protocol) {
        void run(int seed) throws IOException {
            redis.ask("FLUSHALL");
            redis.takeEvents();
            redis.ask("HELLO", Integer.toString(protocol.number()));
            RandomCommands commands = new RandomCommands(new Random(seed));
            for (int count = 0; count < COMMANDS_PER_SEED; count++) {
                String[] command = commands.next().toArray(String[]::new);
                if (compare(command) instanceof Reply.Bulk payload && command[0].equals("DUMP")) {
                    swap(command[1], payload.bytes());
                }
            }
            compare("KEYS", "*");
            compare("KEYS", "[a-l]*[0-2]");
            compare("DBSIZE");
            assertEquals(List.of(), keys.pagesLeftWithoutKeys());
        }

        private Reply compare(String... command) throws IOException {
            String line = String.join(" ", command);
            Request request = Request.of(command);
            Reply reply = keys.run(request, new Client(0, protocol == RespVersion.RESP3, "", ""));
            for (String event : events()) {
                // A read that finds nothing creates its consumer, too, as since Redis 7.2.
                if (line.startsWith("XREADGROUP")) {
                    redis.ask("XGROUP", "CREATECONSUMER", event.split(" ", -1)[1], command[2], command[3]);
                }
            }
            String ours = textOf(ReplyEncoder.encode(reply, protocol));
            String theirs =
                    textOf(keys.last().takeBlocked() == null ? redis.ask(request) : redis.askWithoutWaiting(request));
            if (!isAboutTime(command[0], ours, theirs)) {
                assertEquals(comparable(line, theirs), comparable(line, ours), line);
            }
            List<String> told = redis.takeEvents();
            // Redis also tells of a BITFIELD whose changes undo each other.
            if (!command[0].equals("BITFIELD")) {
                assertEquals(told, events(), line);
            }
            // Only what has expired may go.
            assertTrue(
                    !(reply instanceof Reply.Failure)
                            || keys.last().changes().values().stream().allMatch(Objects::isNull),
                    line);
            return reply;
        }

        private void swap(String key, byte[] payload) throws IOException {
            assertEquals(Replies.OK, keys.run(MemoryKeys.restoring(key, redis.dump(key)), Client.in(0)), key);
            assertEquals("OK", textOf(redis.ask(MemoryKeys.restoring(key, payload))), key);
            assertEquals(redis.takeEvents(), events(), key);
            assertEquals(
                    textOf(redis.ask("OBJECT", "ENCODING", key)),
                    "\"" + keys.run("OBJECT", "ENCODING", key) + "\"",
                    key);
            // The header of a HyperLogLog of Redis may have a count.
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
                    .map(one -> one.event() + " " + Value.ofOwned(one.key().name()))
                    .toList();
        }
    }

    /// Tells a missing array from a missing string.
    private static String textOf(byte[] answer) throws IOException {
        String marked = new String(answer, StandardCharsets.ISO_8859_1).replace("*-1\r\n", "+nix\r\n");
        return new ReplyReader(new ByteArrayInputStream(marked.getBytes(StandardCharsets.ISO_8859_1))).read();
    }

    private static String comparable(String command, String answer) {
        String text = answer;
        for (Difference difference : DIFFERENCES) {
            text = difference.commands().matcher(command).lookingAt()
                    ? difference.without().apply(text)
                    : text;
        }
        return text;
    }

    /// The shape, and then the words in it.
    private static String unordered(String answer) {
        return answer.replaceAll("[^\\[\\]{}]", "")
                + Arrays.stream(answer.split("[\\[\\]{} ,]+", -1)).sorted().toList();
    }

    /// Tells moments, hours and dates apart.
    private static String roughly(String millis) {
        return "1e" + Math.max(6, millis.length());
    }

    /// Whether both answers are times that may differ, since each side has looked at the clock.
    private static boolean isAboutTime(String command, String ours, String theirs) {
        if (!command.endsWith("TTL") && !command.endsWith("EXPIRETIME")) {
            return false;
        }
        long unit = command.startsWith("P") ? 1_000 : 1;
        long own = Long.parseLong(ours);
        long other = Long.parseLong(theirs);
        return own > 0 && other > 0 && Math.abs(own - other) < SECONDS_APART_MAX * unit;
    }
}
