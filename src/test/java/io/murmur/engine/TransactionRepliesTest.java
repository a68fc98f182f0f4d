package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.redis.comparison.RedisDifferences;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.server.redis.fixture.ReplyReader;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.opentest4j.AssertionFailedError;

/// Runs the same steps with two clients against a complete Murmur server and against a real Redis. The steps are
/// random commands, sent alone, in transactions and in scripts. They are mixed with `WATCH` and with misplaced or
/// malformed commands. The test compares every reply, and all keyspace events and messages in their order.
///
/// Use `-Dmurmur.steps=100000` to run more steps, and `-Dmurmur.seed=7` to run only one seed. [RedisDifferences]
/// lists the allowed differences.
@Execution(ExecutionMode.CONCURRENT)
final class TransactionRepliesTest {

    private static final int STEPS = Integer.getInteger("murmur.steps", Tier.choose(450, 1_500));
    private static final int STEPS_PER_SEED = 150;
    private static final int HISTORY_SHOWN = 8;

    private static final Pattern KEY = Pattern.compile("(k|list|hash|z?set|stream|sketch)\\d|bits|lex");
    private static final Pattern BLOCKING = Pattern.compile("B[LRZ].*");

    /// The commands whose arguments are never damaged. With arguments that differ from their templates, their
    /// replies would be random.
    private static final Pattern NEVER_DAMAGED = Pattern.compile("SPOP|.RAND.*|.SCAN|SORT.*|GEO(RADIUS|SEARCH).*");

    private static final List<String> WITHOUT_KEYS = List.of(
            "PING",
            "PING a b",
            "ECHO text",
            "PUBLISH news text",
            "DBSIZE",
            "KEYS *",
            "FLUSHDB",
            "FLUSHALL SYNC",
            "FLUSHDB x",
            "SELECT 0",
            "SELECT 1",
            "XGROUP nosuch",
            "OBJECT nosuch k0",
            "XINFO",
            "GET");

    private static final List<String> NOT_IN_SCRIPTS = List.of(
            "UNWATCH",
            "MULTI",
            "WATCH k0",
            "EXEC x",
            "DISCARD x",
            "XGROUP HELP x",
            "CLIENT SETNAME ann",
            "CLIENT SETNAME bob",
            "CLIENT GETNAME",
            "CLIENT LIST TYPE nosuch",
            "ACL WHOAMI",
            "CONFIG GET maxmemory",
            "PUBSUB NUMPAT",
            "INFO nosuch",
            "WAIT 1 0",
            "WAITAOF 0 1 0",
            "SCRIPT EXISTS x");

    @Test
    void repliesMatchRedis(@TempDir Path folder) throws IOException {
        Integer only = Integer.getInteger("murmur.seed");
        int to = only == null ? Math.ceilDiv(STEPS, STEPS_PER_SEED) : only + 1;
        List<String> failures = new ArrayList<>();
        try (RealRedis redis = new RealRedis(folder);
                RaftServer murmur = new RaftServer(
                        folder.resolve("node"), new Namespaces(Namespace.raft("default", 1, true), List.of()));
                EventCollector theirEvents = new EventCollector(new RawClient(redis.port()));
                EventCollector ourEvents = new EventCollector(murmur.connect())) {
            for (int seed = only == null ? 0 : only; seed < to; seed++) {
                try (Twins client = Twins.at(redis, murmur, seed);
                        Twins other = Twins.at(redis, murmur, seed);
                        Twins observer = Twins.at(redis, murmur, seed)) {
                    new Dialogue(client, other, observer, theirEvents, ourEvents, seed).run(failures);
                }
            }
        }
        assertTrue(failures.isEmpty(), String.join("\n", failures));
    }

    @Test
    void rejectsInvalidServerCommandsAsRedisDoes(@TempDir Path folder) throws IOException {
        String commands = """
            HELLO 4;HELLO x;HELLO 2 x;HELLO 2 AUTH a;AUTH x;AUTH nobody x;AUTH a b c;SELECT x;SELECT 16;RESET x
            CLIENT SETINFO x y;CLIENT KILL ID x;CLIENT KILL TYPE x;CLIENT KILL SKIPME x;CLIENT LIST ID x;CLIENT x
            CLIENT REPLY x;CLIENT NO-EVICT x;CLIENT NO-TOUCH x;CLIENT TRACKING x;CLIENT HELP x
            CLIENT KILL MAXAGE x;CLIENT KILL MAXAGE 0;CLIENT KILL MAXAGE 9999;SCAN 0 NOVALUES;SCAN 0 NOVALUES x
            ACL CAT x;ACL GENPASS 0;ACL DELUSER default;ACL LOG x;ACL DRYRUN nobody GET a;ACL DRYRUN default x
            CONFIG GET;CONFIG SET notify-keyspace-events Q;COMMAND GETKEYS x a;COMMAND GETKEYS PING
            SLOWLOG GET x;SLOWLOG GET -2;SLOWLOG GET 1 2;WAIT x 0;WAIT 0 -1;WAIT 0 x;PUBSUB CHANNELS a b
            SCAN x;SCAN 0 COUNT 0;SCAN 0 COUNT x;SCAN 0 x;FLUSHALL x;DBSIZE x;TIME x;SCRIPT FLUSH x;SCRIPT KILL\
            """;
        try (RealRedis redis = new RealRedis(folder);
                RaftServer murmur = new RaftServer(folder.resolve("node"));
                Twins client = Twins.at(redis, murmur, 0)) {
            for (String command : commands.split("[;\n]", -1)) {
                String[] words = command.split(" ", -1);
                assertEquals(client.theirs().askExact(words), client.ours().askExact(words), command);
            }
        }
    }

    /// One client's connections to both servers.
    private record Twins(RawClient theirs, RawClient ours) implements AutoCloseable {

        static Twins at(RealRedis redis, RaftServer murmur, int seed) throws IOException {
            Twins twins = new Twins(new RawClient(redis.port()), murmur.connect());
            twins.tell("HELLO", seed % 2 == 0 ? "2" : "3");
            return twins;
        }

        void tell(String... words) throws IOException {
            theirs.ask(words);
            ours.ask(words);
        }

        @Override
        public void close() throws IOException {
            try (theirs) {
                ours.close();
            }
        }
    }

    /// The words that are sent, and the command whose reply comes back. The two differ when the command runs in a
    /// script.
    private record Sent(List<String> words, List<String> command) {

        static Sent of(String line) {
            List<String> words = List.of(line.split(" ", -1));
            return new Sent(words, words);
        }
    }

    private static final class Dialogue {
        private final Twins client;
        private final Twins other;
        private final Twins observer;
        private final EventCollector theirEvents;
        private final EventCollector ourEvents;
        private final int seed;
        private final Random random;
        private final RandomCommands commands;
        private final List<Sent> history = new ArrayList<>();

        /// The commands that are queued in the open transaction of `client`.
        private final List<Sent> queued = new ArrayList<>();

        Dialogue(
                Twins client,
                Twins other,
                Twins observer,
                EventCollector theirEvents,
                EventCollector ourEvents,
                int seed) {
            this.client = client;
            this.other = other;
            this.observer = observer;
            this.theirEvents = theirEvents;
            this.ourEvents = ourEvents;
            this.seed = seed;
            this.random = new Random(seed);
            this.commands = new RandomCommands(new Random(seed));
        }

        void run(List<String> failures) throws IOException {
            observer.tell("EVAL", "redis.call('flushall')", "0");
            theirEvents.take(observer.theirs());
            ourEvents.take(observer.ours());
            try {
                for (int step = 0; step < STEPS_PER_SEED; step++) {
                    int from = history.size();
                    step();
                    List<String> theirs = theirEvents.take(observer.theirs());
                    List<String> ours = ourEvents.take(observer.ours());
                    if (history.stream()
                            .skip(from)
                            .noneMatch(one -> RedisDifferences.mayCauseOtherEvents(one.command()))) {
                        assertEquals(theirs, ours, "events");
                    }
                }
            } catch (AssertionFailedError failure) {
                failures.add("seed " + seed + ": " + failure.getMessage() + " after "
                        + history.stream()
                                .skip(Math.max(0, history.size() - HISTORY_SHOWN))
                                .map(one -> String.join(" ", one.words()))
                                .toList());
            }
        }

        private void step() throws IOException {
            if (random.nextBoolean()) {
                compare(other, draw(false));
                return;
            }
            if (random.nextBoolean()) {
                watchWhileOtherWrites();
            }
            if (random.nextInt(4) == 0) {
                compare(client, Sent.of(one(List.of("EXEC", "DISCARD", "UNWATCH", "EXEC x"))));
            }
            compare(client, Sent.of("MULTI"));
            queued.clear();
            for (int left = random.nextInt(5); left > 0; left--) {
                Sent next = random.nextInt(8) == 0 ? Sent.of(one(NOT_IN_SCRIPTS)) : draw(true);
                String reply = compare(client, next);
                if (reply.equals("+QUEUED\r\n")) {
                    queued.add(next);
                } else if (reply.startsWith("-EXECABORT")) {
                    return;
                }
            }
            if (random.nextInt(10) == 0) {
                compare(client, Sent.of("DISCARD"));
            } else {
                compareExec();
            }
        }

        private void watchWhileOtherWrites() throws IOException {
            Sent write = draw(false);
            if (!RedisDifferences.mayBreakWatchAlone(write.command(), true)
                    && !RedisDifferences.mayBreakWatchAlone(write.command(), false)) {
                String key = write.command().stream()
                        .filter(KEY.asMatchPredicate())
                        .findFirst()
                        .orElse("k0");
                compare(client, Sent.of("WATCH " + key + " k1"));
            }
            compare(other, write);
        }

        private Sent draw(boolean isInTransaction) {
            List<String> command =
                    random.nextInt(15) == 0 ? Sent.of(one(WITHOUT_KEYS)).words() : damaged(commands.next());
            if (command.contains("future") && command.contains("*")) {
                // The id would depend on the clock after a flush.
                return draw(isInTransaction);
            }
            boolean wouldWait =
                    !isInTransaction && (BLOCKING.matcher(command.getFirst()).matches() || command.contains("BLOCK"));
            if (!wouldWait && random.nextInt(3) > 0) {
                return new Sent(command, command);
            }
            List<String> words = new ArrayList<>(
                    List.of("EVAL", "return redis." + one(List.of("call", "pcall")) + "(unpack(ARGV))", "0"));
            words.addAll(command);
            return new Sent(words, command);
        }

        /// Occasionally removes the last argument of a command, or adds one more.
        private List<String> damaged(List<String> command) {
            if (random.nextInt(8) > 0
                    || NEVER_DAMAGED.matcher(command.getFirst()).matches()) {
                return command;
            }
            return random.nextBoolean()
                    ? command.subList(0, command.size() - 1)
                    : Stream.concat(command.stream(), Stream.of("x")).toList();
        }

        private String one(List<String> of) {
            return of.get(random.nextInt(of.size()));
        }

        private String compare(Twins sender, Sent sent) throws IOException {
            history.add(sent);
            String[] words = sent.words().toArray(String[]::new);
            String theirs = sender.theirs().askExact(words);
            RedisDifferences.assertSameReply(
                    sent.command(), theirs, sender.ours().askExact(words), "reply");
            return theirs;
        }

        private void compareExec() throws IOException {
            history.add(Sent.of("EXEC"));
            String theirs = client.theirs().askExact("EXEC");
            String ours = client.ours().askExact("EXEC");
            if (theirs.startsWith("-EXECABORT")) {
                // For phpredis, Murmur repeats the error for each command in a numbered database.
                // It also accepts one DISCARD afterwards.
                String repeated = "*" + queued.size() + "\r\n" + theirs.repeat(queued.size());
                assertEquals(
                        client.theirs().askExact("CLIENT", "INFO").contains(" db=0 ") ? theirs : repeated,
                        ours,
                        "EXEC");
                client.tell("DISCARD");
                return;
            }
            assertEquals(theirs.lines().findFirst(), ours.lines().findFirst(), "EXEC");
            List<String> theirReplies = ReplyReader.elementsOf(theirs);
            List<String> ourReplies = ReplyReader.elementsOf(ours);
            for (int i = 0; i < theirReplies.size(); i++) {
                RedisDifferences.assertSameReply(
                        queued.get(i).command(), theirReplies.get(i), ourReplies.get(i), "reply " + i + " of EXEC");
            }
        }
    }
}
