package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moves a namespace through all protocols on real processes, while clients write and the mover or a node is killed.
@Full
final class KeyMoveIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int REPLY_MILLIS = 30_000;
    private static final int STORED_KEYS = 5_000;
    private static final int BATCH_KEYS = 100;
    private static final int KEYS_PER_WRITER = 50;
    private static final String EXPIRY = "4000000000000";
    private static final String ABSENT = "null";

    /// The node that the mover talks to, which is never killed.
    private static final int STABLE = 0;

    private enum Victim {
        MOVER,
        NODE_DURING_COPY,
        NODE_AFTER_SWITCH
    }

    @AutoClose
    private MurmurFleet fleet;

    @AutoClose
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final AtomicBoolean isStopped = new AtomicBoolean();
    private Path moverLog;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        moverLog = folder.resolve("mover.log");
        fleet = new MurmurFleet(
                Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED, "murmur.namespaces.m.protocol = active\n");
        List<Integer> plainPorts = Ports.free(fleet.size());
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + plainPorts.get(node) + "\n");
            fleet.start(node);
        }
    }

    @AfterEach
    void stopWriters() {
        isStopped.set(true);
    }

    @Test
    void keepsEveryAcknowledgedWrite() throws Exception {
        forEachBatch(key -> List.of("SET", key, key, "PXAT", EXPIRY), _ -> "OK");
        List<Future<Writer>> writers = IntStream.range(0, fleet.size())
                .mapToObj(node -> threads.submit(() -> new Writer(node).writeUntilStopped()))
                .toList();

        move("protocol=raft", Victim.NODE_DURING_COPY, 1);
        move("together=off commit=two-phase", Victim.MOVER, STABLE);
        move("protocol=paxos", Victim.NODE_AFTER_SWITCH, 2);
        move("protocol=passive", Victim.NODE_DURING_COPY, 2);
        move("protocol=raft together=off commit=three-phase", Victim.NODE_AFTER_SWITCH, 1);
        move("protocol=active", Victim.MOVER, STABLE);

        isStopped.set(true);
        for (Future<Writer> writer : writers) {
            writer.get().assertFinalValues();
        }
        forEachBatch(key -> List.of("GET", key), key -> key);
        forEachBatch(key -> List.of("PEXPIRETIME", key), _ -> EXPIRY);
    }

    /// Sends a command for each of the keys that no writer changes, and repeats a batch that gets an error.
    private void forEachBatch(Function<String, List<String>> commandOf, UnaryOperator<String> replyOf) {
        for (int first = 0; first < STORED_KEYS; first += BATCH_KEYS) {
            List<String> keys = IntStream.range(first, first + BATCH_KEYS)
                    .mapToObj(number -> "m:stored:" + number)
                    .toList();
            List<String> replies = askUntilAnswered(
                    fleet.address(STABLE), keys.stream().map(commandOf).toList());
            assertEquals(keys.stream().map(replyOf).toList(), replies);
        }
    }

    private static List<String> askUntilAnswered(InetSocketAddress node, List<List<String>> commands) {
        List<String> replies = new ArrayList<>();
        await("a reply to " + commands.getFirst(), LIMIT, () -> {
            replies.clear();
            try (RespClient client = new RespClient(node, REPLY_MILLIS)) {
                client.sendAll(commands);
                while (replies.size() < commands.size()) {
                    replies.add(String.valueOf(client.receive()));
                }
                return true;
            } catch (IOException _) {
                return false;
            }
        });
        return replies;
    }

    private void move(String settings, Victim victim, int node) throws Exception {
        await("the draft is made", LIMIT, () -> plan("namespace m " + settings).contains("--move-keys"));
        Process mover = startMover();
        try {
            String sign = victim == Victim.NODE_AFTER_SWITCH ? "Switched after" : "Copied ";
            Process first = mover;
            await(() -> Tools.read(moverLog), LIMIT, () -> Tools.read(moverLog).contains(sign) || !first.isAlive());
            if (victim == Victim.MOVER) {
                mover.destroyForcibly().waitFor();
                mover = startMover();
            } else {
                fleet.kill(node);
                fleet.start(node);
            }
            Process last = mover;
            await(() -> Tools.read(moverLog), LIMIT, () -> !last.isAlive());
            assertEquals(0, mover.exitValue(), () -> settings + ": " + Tools.read(moverLog));
        } finally {
            mover.destroyForcibly();
        }
        assertTrue(plan("watch").contains("The last plan is done"), settings);
    }

    private List<String> planArguments(String words) {
        return List.of(("plan " + words + " --address " + fleet.httpServer(STABLE)).split(" ", -1));
    }

    private String plan(String words) throws IOException {
        return Tools.run(LIMIT.toSeconds(), Tools.MURMUR, planArguments(words).toArray(String[]::new))
                .output();
    }

    private Process startMover() throws IOException {
        // A write that a kill interrupts can leave a sibling. The replies are those to the previous mover.
        List<String> arguments = planArguments("commit --move-keys --drop siblings --timeout 120s");
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of(Tools.MURMUR.toString()), arguments.stream())
                        .toList());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        return builder.redirectErrorStream(true)
                .redirectOutput(moverLog.toFile())
                .start();
    }

    /// The only client of its keys, so every read must return its last write. After a write with an unknown outcome,
    /// it uses another key.
    private final class Writer {
        private final int node;
        private final SplittableRandom random;
        private final String[] keys = new String[KEYS_PER_WRITER];
        private final Map<String, String> acknowledged = new HashMap<>();
        private final Map<String, String> uncertain = new HashMap<>();
        private long writes;

        Writer(int node) {
            this.node = node;
            this.random = new SplittableRandom(node);
            Arrays.setAll(keys, slot -> "m:" + node + ":first" + slot);
        }

        Writer writeUntilStopped() {
            while (!isStopped.get()) {
                askUntilAnswered(fleet.address(node), List.of(List.of("GET", "m:probe")));
                try (RespClient client = new RespClient(fleet.address(node), REPLY_MILLIS)) {
                    while (!isStopped.get()) {
                        readAndWrite(client);
                    }
                } catch (IOException _) {
                    // A node is down, so wait for it and connect again.
                }
            }
            return this;
        }

        private void readAndWrite(RespClient client) throws IOException {
            int slot = random.nextInt(keys.length);
            String key = keys[slot];
            assertEquals(acknowledged.getOrDefault(key, ABSENT), String.valueOf(client.call("GET", key)), key);
            writes++;
            String value = random.nextInt(4) == 0 ? ABSENT : Long.toString(writes);
            uncertain.put(key, value);
            keys[slot] = "m:" + node + ":" + writes;
            client.call(value.equals(ABSENT) ? new String[] {"DEL", key} : new String[] {"SET", key, value});
            keys[slot] = key;
            uncertain.remove(key);
            acknowledged.put(key, value);
        }

        void assertFinalValues() {
            assertTrue(acknowledged.size() >= KEYS_PER_WRITER, "the writer has used all its keys");
            acknowledged.forEach((key, value) -> {
                String found = askUntilAnswered(fleet.address(STABLE), List.of(List.of("GET", key)))
                        .getFirst();
                assertTrue(
                        found.equals(value) || found.equals(uncertain.get(key)),
                        key + " is " + found + " instead of " + value);
            });
        }
    }
}
