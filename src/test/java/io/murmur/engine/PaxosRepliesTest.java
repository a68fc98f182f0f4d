package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import io.murmur.server.redis.comparison.RedisDifferences;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Sends the same random commands to a `raft` namespace and to a `paxos` namespace, and compares the replies and the
/// keyspace events. [RedisRepliesTest] compares the engine with Redis. Use `-Dmurmur.programs=200` to send more
/// commands.
@Execution(ExecutionMode.CONCURRENT)
final class PaxosRepliesTest {

    /// The number of seeds. For each family of commands, one of the first twelve seeds draws mostly from that
    /// family.
    private static final int SEEDS = Integer.getInteger("murmur.programs", 12);
    private static final int COMMANDS_PER_SEED = Tier.choose(80, 250);
    private static final Pattern BLOCKING = Pattern.compile("B[LRZ].*|XREAD.*");

    /// Commands on one key that refer to another key or database in an option.
    private static final Pattern REACHING_OUT = Pattern.compile("SORT.*|MOVE|COPY");

    private final CommandTable table = KnownCommands.TABLE;

    /// Starts a server with the tested namespace. The server also has a `raft` namespace, which [EventCollector]
    /// needs for its script.
    private static RaftServer serverWith(Namespace tested, Path folder) throws IOException {
        return new RaftServer(
                folder.resolve(tested.protocol().settingName()),
                new Namespaces(tested, List.of(Namespace.raft("raft", 1, true))));
    }

    @Test
    void singleKeyRepliesMatchRaft(@TempDir Path folder) throws IOException {
        try (RaftServer raft = serverWith(Namespace.raft("default", 1, true), folder);
                RaftServer paxos = serverWith(Namespace.paxos("default", 1), folder)) {
            int refused = 0;
            for (int seed = 0; seed < SEEDS; seed++) {
                try (Side expected = new Side(raft, seed);
                        Side actual = new Side(paxos, seed)) {
                    refused += compare(expected, actual, seed);
                }
            }
            assertTrue(refused < SEEDS * COMMANDS_PER_SEED / 4, refused + " commands were refused");
        }
    }

    /// Returns how many commands `paxos` has refused.
    private int compare(Side raft, Side paxos, int seed) throws IOException {
        RandomCommands commands = new RandomCommands(new Random(seed));
        int refused = 0;
        for (int count = 0; count < COMMANDS_PER_SEED; count++) {
            List<String> command = commands.next();
            String line = String.join(" ", command);
            String context = "seed " + seed + ": " + line.substring(0, Math.min(line.length(), 200));
            String reply = paxos.ask(command, count);
            if (reply.startsWith("-CROSSSLOT") || reply.contains("on several keys cannot be atomic")) {
                assertTrue(usesSeveralKeys(command), context + ": " + reply);
                refused++;
            } else {
                RedisDifferences.assertSameReply(command, raft.ask(command, count), reply, context);
            }
        }
        assertEquals(raft.takeEvents(), paxos.takeEvents(), "events of seed " + seed);
        List<String> keys = List.of("KEYS", "*");
        RedisDifferences.assertSameReply(keys, raft.ask(keys, 0), paxos.ask(keys, 0), "seed " + seed);
        return refused;
    }

    private boolean usesSeveralKeys(List<String> command) {
        Request request = Request.of(command.toArray(String[]::new));
        return REACHING_OUT.matcher(command.getFirst()).matches()
                || Objects.requireNonNull(table.find(request.bytesAt(0))).keys().positionsIn(request).stream()
                                .map(command::get)
                                .distinct()
                                .count()
                        > 1;
    }

    /// The connections to one server for one seed.
    private static final class Side implements AutoCloseable {

        private final int seed;
        private final RawClient client;
        private final EventCollector events;

        Side(RaftServer server, int seed) throws IOException {
            this.seed = seed;
            this.client = server.connect();
            assertEquals("+OK\r\n", client.askExact("FLUSHALL"));
            client.askExact("HELLO", Integer.toString(2 + seed % 2));
            this.events = new EventCollector(server.connect());
        }

        /// Sends a command. A blocking command is wrapped in `KV.ONCE`, where it does not wait.
        String ask(List<String> command, int number) throws IOException {
            List<String> words = new ArrayList<>(command);
            if (BLOCKING.matcher(command.getFirst()).matches()) {
                words.addAll(0, List.of("KV.ONCE", seed + "/" + number));
            }
            return client.askExact(words.toArray(String[]::new));
        }

        List<String> takeEvents() throws IOException {
            return events.take(client);
        }

        @Override
        public void close() throws IOException {
            events.close();
            client.close();
        }
    }
}
