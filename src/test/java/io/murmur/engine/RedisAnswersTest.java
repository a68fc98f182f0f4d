package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.load.target.Ports;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Sends the same random commands to the engine and to a real Redis, and compares all answers and keyspace events.
///
/// `-Dmurmur.commands=100000` sends more, `-Dmurmur.seed=7` those of one seed. What may differ: remaining times by some
/// seconds, the order in [#UNORDERED], the digits of a double, which are the fewest as since Redis 7.2, and what
/// [RandomCommands] leaves out.
@Execution(ExecutionMode.CONCURRENT)
final class RedisAnswersTest {

    private static final Path REDIS = Path.of("/usr/bin/redis-server");
    private static final int COMMANDS = Integer.getInteger("murmur.commands", 20_000);
    private static final int COMMANDS_PER_SEED = 500;
    private static final Pattern UNORDERED =
            Pattern.compile("HGETALL|HKEYS|HVALS|.SCAN|.RAND.*|SMEMBERS|SPOP|SUNION|SINTER|SDIFF");
    private static final Pattern NUMBER = Pattern.compile("(?<=[\",])-?[0-9][0-9.e+-]*");
    private static final String EVENTS = "__keyevent@0__:";
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long SECONDS_APART_MAX = 60;

    private static Process server;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isExecutable(REDIS), "redis-server is not installed");
        port = Ports.free(1).getFirst();
        server = new ProcessBuilder(
                        REDIS.toString(), "--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", "")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("redis.log").toFile())
                .start();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }

    private static RawClient connect() throws IOException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return new RawClient(port);
            } catch (ConnectException early) {
                if (System.nanoTime() > until) {
                    throw early;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    @Test
    void answersAsRedisDoes() throws IOException {
        Integer only = Integer.getInteger("murmur.seed");
        int from = only == null ? 0 : only;
        int to = only == null ? COMMANDS / COMMANDS_PER_SEED : only + 1;
        try (RawClient redis = connect();
                RawClient events = connect()) {
            redis.ask("CONFIG", "SET", "notify-keyspace-events", "EAn");
            events.ask("PSUBSCRIBE", "*");
            assertAll(IntStream.range(from, to).mapToObj(seed -> () -> compare(seed, redis, events)));
        }
    }

    private static void compare(int seed, RawClient redis, RawClient events) throws IOException {
        redis.ask("FLUSHALL");
        eventsOf(events);
        RespVersion protocol = seed % 2 == 0 ? RespVersion.RESP2 : RespVersion.RESP3;
        redis.ask("HELLO", Integer.toString(protocol.number()));
        Client client = new Client(0, protocol == RespVersion.RESP3, "", "");
        RandomCommands commands = new RandomCommands(new Random(seed));
        MemoryKeys keys = new MemoryKeys();
        for (int count = 0; count < COMMANDS_PER_SEED; count++) {
            String[] command = commands.next().toArray(String[]::new);
            Supplier<String> where = () -> "seed " + seed + ": " + Arrays.toString(command);
            byte[] answer = ReplyEncoder.encode(keys.run(Request.of(command), client), protocol);
            String ours = new ReplyReader(new ByteArrayInputStream(answer)).read();
            String theirs = keys.last().takeBlocked() == null ? redis.ask(command) : askWithoutWaiting(redis, command);
            if (!isAboutTime(command[0], ours, theirs)) {
                assertEquals(comparable(command[0], theirs), comparable(command[0], ours), where);
            }
            List<String> told = eventsOf(events);
            // Redis also tells of a BITFIELD whose changes undo each other.
            if (!command[0].equals("BITFIELD")) {
                assertEquals(told, eventsOf(keys.last()), where);
            }
        }
    }

    private static String askWithoutWaiting(RawClient redis, String[] command) throws IOException {
        redis.ask("MULTI");
        redis.ask(command);
        String all = redis.ask("EXEC");
        return all.substring(1, all.length() - 1);
    }

    private static String comparable(String command, String answer) {
        String text = command.matches("B?Z.*")
                ? NUMBER.matcher(answer).replaceAll(number -> Double.toString(Double.parseDouble(number.group()) + 0.0))
                : answer;
        if (!UNORDERED.matcher(command).matches()) {
            return text;
        }
        // The shape, and then the words in it.
        return text.replaceAll("[^\\[\\]{}]", "")
                + Arrays.stream(text.split("[\\[\\]{} ,]+", -1)).sorted().toList();
    }

    /// The events since the last call. When `expired` comes depends on the moment.
    private static List<String> eventsOf(RawClient events) throws IOException {
        List<String> found = new ArrayList<>();
        for (String one = events.ask("PING"); one.contains(EVENTS); one = events.read()) {
            found.add(one.substring(one.indexOf(EVENTS) + EVENTS.length()).replaceAll("[\",\\]]", ""));
        }
        found.removeIf(one -> one.startsWith("expired"));
        return found;
    }

    private static List<String> eventsOf(Workspace keys) {
        return keys.notices().stream()
                .map(Notice.KeyEvent.class::cast)
                .filter(one -> one.kind() != Notice.EXPIRED)
                .map(one -> one.event() + " " + one.key())
                .toList();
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
