package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that commands which take over the pages of earlier commands have the same effects as if they had read them.
final class OpenTreesTest {

    private static final Engine ENGINE = new Engine(1 << 20);

    /// Stands for a row that is not in memory.
    private static final class ReadFailure extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final class Store implements StoredKeys, CommandEnvironment {
        private final Map<Key, Item> rows = new TreeMap<>();
        private final Map<Key, OpenTrees.Version> versions = new TreeMap<>();
        private final Set<Key> uncommitted = new TreeSet<>();
        private final @Nullable OpenTrees trees;
        private long lastIndex;
        private int reads;
        private int failingRead = -1;
        private boolean correctsCounts = true;
        private Map<Key, @Nullable Item> lastChanges = new TreeMap<>();

        private Store(@Nullable OpenTrees trees) {
            this.trees = trees;
        }

        @Override
        public @Nullable Item find(Key key) {
            if (reads++ == failingRead) {
                throw new ReadFailure();
            }
            Item item = rows.get(key);
            OpenTrees.Version version = uncommitted.contains(key) ? null : versions.get(key);
            return trees == null || item == null || version == null ? item : trees.withKeptRoot(key, item, version);
        }

        /// Replaces the changed roots by copies, as a leader does when it moves them out of the heap.
        private void commit() {
            var version = new OpenTrees.Version(this, ++lastIndex);
            for (Key key : uncommitted) {
                Item item = rows.get(key);
                if (trees != null && item != null && item.content() instanceof Content.Head(var type, var head)) {
                    trees.onCommitted(key, item, version);
                    Value copy = Value.ofOwned(head.bytes().clone());
                    rows.put(key, item.withContent(new Content.Head(type, copy)));
                }
                versions.put(key, version);
            }
            uncommitted.clear();
        }

        @Override
        public boolean writesSinglePages() {
            return true;
        }

        @Override
        public @Nullable OpenTrees openTrees() {
            return trees;
        }

        @Override
        public boolean mayBufferElements() {
            return correctsCounts;
        }

        @Override
        public boolean mayCorrectCounts() {
            return correctsCounts;
        }

        @Override
        public boolean ownsKey(Key key) {
            return true;
        }

        private Reply runAndDiscard(List<Request> commands) {
            reads = 0;
            Workspace workspace = new Workspace(this, 1, this, () -> 0, Long.MAX_VALUE);
            Reply reply = ENGINE.runAll(commands, workspace, Client.forDatabase(0));
            lastChanges = workspace.changes();
            return reply;
        }

        private Reply run(List<Request> commands) {
            Reply reply = runAndDiscard(commands);
            lastChanges.forEach((key, item) -> rows.compute(key, (_, _) -> item));
            uncommitted.addAll(lastChanges.keySet());
            return reply;
        }

        private Reply run(String command) {
            return run(List.of(request(command)));
        }
    }

    private final Store reusing = new Store(new OpenTrees());
    private final Store reading = new Store(null);

    private static Request request(String command) {
        return Request.of(command.split(" ", -1));
    }

    private static String member(Random random) {
        int number = random.nextInt(4_000);
        return number + "x".repeat(number % 200 == 0 ? 1_100 : number % 150);
    }

    private static String command(Random random, boolean grows) {
        String member = member(random);
        int number = random.nextInt(3_000);
        return switch (random.nextInt(grows ? 14 : 22)) {
            case 0, 1, 2 -> "ZADD z " + number + " " + member + " " + random.nextInt() + " " + member(random);
            case 3 -> "ZRANK z " + member;
            case 4 -> "ZRANGE z " + number + " " + (number + 10);
            case 5, 6 -> "HSET h " + member + " " + number;
            case 7 -> "HGET h " + member;
            case 8, 9 -> (random.nextBoolean() ? "LPUSH l " : "RPUSH l ") + member;
            case 10 -> "LSET l " + number + " " + member;
            case 11 -> "LINDEX l " + number;
            case 12 -> "LMOVE l l LEFT RIGHT";
            case 13 ->
                List.of("RENAME z y", "RENAMENX y z", "ZADD y 1 a", "EXPIRE h 100")
                        .get(number % 4);
            case 14, 15 -> "ZREM z " + member + " " + member(random);
            case 16 -> "ZREMRANGEBYRANK z " + number / 10 + " " + (number / 10 + 30);
            case 17, 18 -> "HDEL h " + member;
            case 19, 20 -> (random.nextBoolean() ? "LPOP l " : "RPOP l ") + number % 40;
            default -> "ZPOPMIN z 20";
        };
    }

    /// The sorted set gets its name back, so that it keeps growing.
    private static List<Request> transaction(Random random, boolean grows) {
        List<Request> commands = new ArrayList<>();
        IntStream.range(0, 1 + random.nextInt(3)).forEach(_ -> commands.add(request(command(random, grows))));
        if (commands.stream().anyMatch(command -> command.is(0, "RENAME"))) {
            commands.add(request("RENAME y z"));
        }
        return commands;
    }

    private void fill() {
        Random random = new Random(0);
        StringBuilder pairs = new StringBuilder();
        IntStream.range(0, 3_000).forEach(i -> pairs.append(" " + i + " " + member(random)));
        for (String command : List.of("ZADD z", "HSET h", "RPUSH l")) {
            assertEquals(reading.run(command + pairs), reusing.run(command + pairs));
        }
        assertTrue(Pages.levelsBelow(Objects.requireNonNull(reusing.rows.get(Key.of("z")))) >= 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void hasTheSameEffectsDespiteFailedAndDiscardedCommands(int seed) {
        fill();
        Random random = new Random(seed);
        int failures = 0;
        for (int round = 0; round < 4_000; round++) {
            boolean grows = round < 1_500 || round > 3_500;
            reading.correctsCounts = random.nextInt(30) > 0;
            reusing.correctsCounts = reading.correctsCounts;
            if (random.nextInt(10) == 0) {
                reusing.failingRead = random.nextInt(12);
                try {
                    reusing.runAndDiscard(transaction(random, grows));
                } catch (ReadFailure _) {
                    failures++;
                }
                reusing.failingRead = -1;
            }
            List<Request> commands = transaction(random, grows);
            assertEquals(reading.run(commands), reusing.run(commands), "round " + round);
            if (round % 3 == 0) {
                reusing.commit();
            }
        }
        assertTrue(failures > 50, failures + " failures");
        // From here on, both stores read the rows.
        Store reader = new Store(null);
        reader.rows.putAll(reusing.rows);
        for (String command : List.of("ZRANGE z 0 -1 WITHSCORES", "HGETALL h", "LRANGE l 0 -1")) {
            assertEquals(reading.run(command), reader.run(command));
        }
    }

    @Test
    void readsOnlyTheRootAfterAWriteOfTheSameLeaf() {
        fill();
        for (String command : List.of("HSET h 7 a", "HGET h 7", "HSET h 7 b")) {
            assertEquals(reading.run(command), reusing.run(command));
        }
        assertEquals(1, reusing.reads);
        assertTrue(reading.reads >= 3);
    }

    @Test
    void keepsThePagesAcrossCommitsUntilACommandOnlyReads() {
        fill();
        reusing.run("HSET h 7 a");
        reusing.commit();

        reusing.run("HSET h 7 b");
        assertEquals(1, reusing.reads);
        reusing.commit();
        assertEquals(Reply.array(Reply.bulk("b")), reusing.run("HGET h 7"));
        assertEquals(1, reusing.reads);

        reusing.run("HSET h 7 c");
        assertTrue(reusing.reads >= 3);
    }

    @Test
    void ignoresThePagesOfAnotherVersionWithTheSameRoot() {
        fill();
        reusing.run("HSET h 7 old");
        reusing.commit();
        reading.run("HSET h 7 new");
        Key key = Key.of("h");
        assertEquals(reusing.rows.get(key), reading.rows.get(key));

        reusing.rows.putAll(reading.rows);
        reusing.versions.put(key, new OpenTrees.Version(reading, reusing.lastIndex));

        assertEquals(Reply.array(Reply.bulk("new")), reusing.run("HGET h 7"));
    }

    /// The discarded command replaces a value, so its root has the same bytes as the stored one.
    @Test
    void ignoresThePagesOfADiscardedCommand() {
        fill();
        reusing.run("HSET h 7 kept");
        reusing.runAndDiscard(List.of(request("HSET h 7 lost")));
        assertEquals(reusing.rows.get(Key.of("h")), reusing.lastChanges.get(Key.of("h")));
        assertEquals(Reply.array(Reply.bulk("kept")), reusing.run("HGET h 7"));
    }

    /// The command fails at the lookup of its second field, after it has changed the first.
    @Test
    void ignoresThePagesOfAnInterruptedCommand() {
        fill();
        reusing.run("HSET h 7 kept");
        reusing.failingRead = 1;
        assertThrows(ReadFailure.class, () -> reusing.run("HSET h 7 lost 8 lost"));
        reusing.failingRead = -1;
        assertEquals(Reply.array(Reply.bulk("kept")), reusing.run("HGET h 7"));
    }

    @Test
    void dropsTheOldestPagesAtItsMemoryLimit() {
        String value = "x".repeat(300_000);
        IntStream.range(0, 10).forEach(i -> reusing.run("RPUSH l" + i + " a " + value));
        reusing.run("LINDEX l9 1");
        assertEquals(1, reusing.reads);
        reusing.run("LINDEX l0 1");
        assertEquals(2, reusing.reads);
    }
}
