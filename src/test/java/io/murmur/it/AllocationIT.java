package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.meter.Gauges;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Bounds the bytes that three nodes together allocate for a pipelined command, which clients send to all of them.
///
/// The nodes use only the quick compiler. It removes no allocations, so the result does not depend on a warm-up, and
/// is higher than in production.
@Full
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AllocationIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int PIPELINE = 200;
    private static final int KEYS = 2_000;
    private static final String VALUE = "x".repeat(100);

    /// The allocation that a load aims at. It is far above the metric's lag.
    private static final long LOAD_BYTES = 400L << 20;

    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    private MurmurFleet fleet;

    /// The rate of the background work. It is subtracted, so that a slow machine gets the same result.
    private double idleBytesPerNano;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        // The metric advances at collections, so a small young generation keeps it current.
        String options = MurmurFleet.SHORT_LIVED.get("MURMUR_JVM_OPTS") + " -Xmn8m";
        String settings = "murmur.namespaces { raft.protocol = raft, active.protocol = active }";
        fleet = new MurmurFleet(Tools.MURMUR, folder, Map.of("MURMUR_JVM_OPTS", options), settings);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        for (int node = 0; node < fleet.size(); node++) {
            awaitWrites(node);
        }
        long before = allocatedBytes();
        long startNanos = System.nanoTime();
        await("the nodes have been idle", () -> System.nanoTime() - startNanos > IDLE_TIME.toNanos());
        idleBytesPerNano = (double) (allocatedBytes() - before) / (System.nanoTime() - startNanos);
        send("SET raft:# VALUE", KEYS);
        send("SET active:# VALUE", KEYS);
    }

    @AfterAll
    void stop() {
        fleet.close();
    }

    /// `#` stands for the number of a key.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET raft:#                  | 1350
        SET raft:# VALUE            | 7400
        GET active:#                | 4250
        SET active:# VALUE          | 23000
        INCR active:count#          | 27600
        HSET active:hash# field 1   | 28700
        """)
    void commandAllocatesAtMost(String command, long bytesMax) throws IOException {
        // The first commands load classes and create their keys.
        send(command, KEYS);
        long before = allocatedBytes();

        long startNanos = System.nanoTime();
        long sent = send(command, LOAD_BYTES / bytesMax / fleet.size());
        long idleBytes = (long) (idleBytesPerNano * (System.nanoTime() - startNanos));
        long bytes = (allocatedBytes() - before - idleBytes) / sent;
        assertTrue(bytes <= bytesMax, () -> command + " allocates " + bytes + " bytes");
    }

    /// Sends at least `count` commands to each node in turn, and returns how many it has sent in all.
    private long send(String command, long count) throws IOException {
        long sent = 0;
        for (int node = 0; node < fleet.size(); node++) {
            try (RespClient client = connect(node)) {
                for (int first = 0; first < count; first += PIPELINE, sent += PIPELINE) {
                    sendPipeline(client, command, first);
                }
            }
        }
        return sent;
    }

    private static void sendPipeline(RespClient client, String command, int firstKey) throws IOException {
        client.sendAll(IntStream.range(firstKey, firstKey + PIPELINE)
                .mapToObj(key -> command.replace("#", Integer.toString(key % KEYS)))
                .map(line -> List.of(line.replace("VALUE", VALUE).split(" ", -1)))
                .toList());
        for (int i = 0; i < PIPELINE; i++) {
            assertNotNull(client.receive(), command);
        }
    }

    private long allocatedBytes() throws IOException {
        long bytes = 0;
        for (int node = 0; node < fleet.size(); node++) {
            bytes += Gauges.of(fleet.httpServer(node)).sum("jvm_gc_memory_allocated_bytes_total");
        }
        return bytes;
    }

    private void awaitWrites(int node) {
        await("node " + node + " takes writes", LIMIT, () -> {
            try (RespClient client = connect(node)) {
                return "OK".equals(client.call("SET", "raft:k", "v"))
                        && "OK".equals(client.call("SET", "active:k", "v"));
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    private RespClient connect(int node) throws IOException {
        return new RespClient(fleet.address(node), (int) LIMIT.toMillis());
    }
}
