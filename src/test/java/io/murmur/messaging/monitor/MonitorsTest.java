package io.murmur.messaging.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs the monitors of two nodes in virtual time. Node 0 has the readers.
final class MonitorsTest {

    private static final int FEED_MILLIS = (Feed.TIMEOUT_TICKS + 2) * Monitors.TICK_MILLIS;

    private record Task(long millis, long number, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::millis).thenComparingLong(Task::number));
    private final Monitors[] nodes = new Monitors[2];
    private Random random = new Random(0);
    private long millis;
    private long taskCount;
    private long sentBytes;
    private boolean isFaulty;
    private boolean isCut;

    private final class Host implements Monitors.Host {

        private final int self;

        Host(int self) {
            this.self = self;
        }

        @Override
        public void send(NodeId to, byte[] message) {
            sentBytes += message.length;
            int copies = isCut ? 0 : isFaulty ? random.nextInt(3) : 1;
            for (int i = 0; i < copies; i++) {
                schedule(() -> nodes[1 - self].receive(new NodeId(self), message), isFaulty ? random.nextInt(20) : 1);
            }
        }

        @Override
        public boolean isSupportedByAll() {
            return true;
        }

        @Override
        public Instant now() {
            return Instant.ofEpochMilli(millis);
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            tasks.add(new Task(millis + delayMillis, taskCount++, task));
        }
    }

    @BeforeEach
    void startNodes() {
        tasks.clear();
        start(0);
        start(1);
    }

    private void start(int node) {
        nodes[node] = new Monitors(random.nextLong(), new Host(node));
        nodes[node].updateMembers(Map.of(new NodeId(1 - node), "n" + (1 - node)));
    }

    private void pass(long duration) {
        long end = millis + duration;
        while (!tasks.isEmpty() && tasks.element().millis() <= end) {
            Task task = tasks.remove();
            millis = task.millis();
            task.action().run();
        }
        millis = end;
    }

    private MonitorReader attach() {
        MonitorReader reader = nodes[0].add(true, () -> {});
        CompletableFuture<?> connected = nodes[0].whenConnected().toCompletableFuture();
        for (long end = millis + FEED_MILLIS; !connected.isDone(); pass(1)) {
            assertTrue(millis < end, "MONITOR gets no reply");
        }
        return reader;
    }

    private void execute(int node, String... words) {
        nodes[node].showScriptCommand(0, Request.of(words));
    }

    /// Returns the commands of the unread lines, without quotes.
    private static List<String> read(MonitorReader reader) {
        return reader.take(Integer.MAX_VALUE).stream()
                .flatMap(text -> new String(text, StandardCharsets.US_ASCII).lines())
                .map(line -> line.substring(line.indexOf("] ") + 2).replace("\"", ""))
                .toList();
    }

    @Test
    void showsOtherNodesOnlyToReadersOfAllNodes() {
        MonitorReader local = nodes[0].add(false, () -> {});
        pass(FEED_MILLIS);
        assertEquals(0, sentBytes);
        MonitorReader all = attach();
        execute(0, "here");
        execute(1, "there");
        pass(10);
        assertEquals(List.of("here"), read(local));
        assertEquals(List.of("here", "there"), read(all));
    }

    @Test
    void becomesIdleAfterTheLastReader() {
        assertFalse(nodes[0].isActive() || nodes[1].isActive());
        MonitorReader reader = attach();
        assertTrue(nodes[0].isActive() && nodes[1].isActive());
        reader.stop();
        pass(FEED_MILLIS);
        assertFalse(nodes[0].isActive() || nodes[1].isActive());
        assertEquals(0, tasks.size());
    }

    @Test
    void everyLineIsShownOnceOrCountedAsLost() {
        int gaps = 0;
        for (int seed = 0; seed < 100; seed++) {
            random = new Random(seed);
            startNodes();
            MonitorReader reader = attach();
            isFaulty = true;
            for (int number = 0; number < 200; number++) {
                execute(1, Integer.toString(number));
                pass(random.nextInt(10));
            }
            isFaulty = false;
            pass(3 * Monitors.TICK_MILLIS);
            int next = 0;
            for (String line : read(reader)) {
                if (line.startsWith("KV.MONITOR n1 lost ")) {
                    next += Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1));
                    gaps++;
                } else {
                    assertEquals(Integer.toString(next++), line, "seed " + seed);
                }
            }
            assertEquals(200, next, "seed " + seed);
        }
        assertTrue(gaps > 100);
    }

    @Test
    void limitsTheTrafficAndCountsTheRest() {
        MonitorReader reader = attach();
        for (int i = 0; i < 1_000; i++) {
            execute(1, "v".repeat(10_000));
        }
        pass(2 * Monitors.TICK_MILLIS);
        assertTrue(sentBytes < Feed.BYTES_PER_TICK + 1_000);
        List<String> lines = read(reader);
        assertEquals("KV.MONITOR n1 lost " + (1_000 - (lines.size() - 1)), lines.getLast());
        execute(1, "later");
        pass(10);
        assertEquals(List.of("later"), read(reader));
    }

    @Test
    void reportsASilentNodeToOldAndNewReaders() {
        isCut = true;
        MonitorReader first = attach();
        MonitorReader second = attach();
        pass(FEED_MILLIS);
        isCut = false;
        pass(2 * Monitors.TICK_MILLIS);
        execute(1, "back");
        pass(10);
        for (MonitorReader reader : List.of(first, second)) {
            assertEquals(List.of("KV.MONITOR n1 silent", "KV.MONITOR n1 connected", "back"), read(reader));
        }
    }

    @Test
    void followsANodeThatJoinsRestartsAndLeaves() {
        nodes[0].updateMembers(Map.of());
        MonitorReader reader = attach();
        nodes[0].updateMembers(Map.of(new NodeId(1), "n1"));
        for (String command : List.of("joined", "restarted")) {
            pass(2 * Monitors.TICK_MILLIS);
            execute(1, command);
            pass(10);
            assertEquals(List.of("KV.MONITOR n1 connected", command), read(reader));
            start(1);
        }
        nodes[0].updateMembers(Map.of());
        pass(FEED_MILLIS);
        assertEquals(List.of("KV.MONITOR n1 left"), read(reader));
    }

    @Test
    void dropsOnlyTheReaderThatFallsBehind() {
        MonitorReader slow = attach();
        MonitorReader quick = attach();
        for (long bytes = 0; bytes <= MonitorReader.UNREAD_BYTES_MAX; bytes += 4_000) {
            execute(0, "v".repeat(4_000));
            assertEquals(1, quick.take(1).size());
        }
        assertTrue(slow.hasOverflowed());
        assertEquals(0, slow.unreadBytes());
        assertFalse(quick.hasOverflowed());
    }

    @Test
    void limitsTheNumberOfReaders() {
        MonitorReader first = attach();
        for (int i = 1; i < Monitors.READERS_MAX; i++) {
            attach();
        }
        assertThrows(CommandError.class, this::attach);
        first.stop();
        attach();
    }
}
