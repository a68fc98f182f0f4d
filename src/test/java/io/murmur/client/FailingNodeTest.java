package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import io.murmur.testing.Full;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests pipelines, locks and the near cache against a node that fails at chosen moments.
@Timeout(120)
final class FailingNodeTest {

    private static final String ONE = ":1\r\n";

    @Test
    void pipelineRejectsLaterCommandsOnKeyAfterUnknownOutcome() throws IOException {
        CompletableFuture<String> first = new CompletableFuture<>();
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("active:a") ? first.join() : null);
                MurmurClient db = node.connect("")) {
            AsyncCommands pipeline = db.pipeline();
            List<CompletableFuture<Reply>> calls = IntStream.range(0, 4_000)
                    .mapToObj(_ -> pipeline.call("INCR", "active:a"))
                    .toList();
            first.complete(ScriptedNode.HANG_UP);
            assertInstanceOf(OutcomeUnknownException.class, failureOf(calls.getFirst()));
            calls.stream().skip(1).forEach(call -> assertInstanceOf(NotExecutedException.class, failureOf(call)));
            assertInstanceOf(NotExecutedException.class, failureOf(pipeline.call("GET", "active:a")));
            assertEquals("OK", pipeline.call("SET", "other", 1).join().toString());
            assertEquals(1, node.count("INCR"));
        }
    }

    private static Throwable failureOf(CompletableFuture<?> call) {
        return assertThrows(CompletionException.class, call::join).getCause();
    }

    @Test
    void interruptedThreadReleasesItsLock() throws IOException {
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("door") ? ONE : null);
                MurmurClient db = node.connect("")) {
            Lock lock = db.lock("door", Duration.ofMinutes(5));
            Thread.currentThread().interrupt();
            lock.close();
            assertTrue(Thread.interrupted());
            assertEquals(1, node.count("KV.UNLOCK", "door"));
        }
    }

    @Test
    void lockIsNotReturnedIfItsLeaseMayHaveExpired() throws IOException {
        Executor late = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("door")
                        ? CompletableFuture.supplyAsync(() -> ONE, late).join()
                        : null);
                MurmurClient db = node.connect("")) {
            assertThrows(OutcomeUnknownException.class, () -> db.lock("door", Duration.ofMillis(100)));
        }
    }

    @Test
    void lockIsLostWhenItsRenewalsFail() throws IOException {
        try (ScriptedNode node = new ScriptedNode(command -> switch (command.getFirst()) {
                    case "KV.LOCK", "KV.UNLOCK" -> ONE;
                    case "KV.RENEW" -> ScriptedNode.HANG_UP;
                    default -> null;
                });
                MurmurClient db = node.connect("");
                Lock lock = db.lock("door", Duration.ofSeconds(3))) {
            lock.lost().join();
            assertFalse(lock.isHeld());
        }
    }

    @Test
    void nothingIsCachedIfTheNodeRefusesTracking() throws IOException {
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("TRACKING") ? "-NOPERM no\r\n" : null);
                MurmurClient db = node.connect("&near-cache=1MiB")) {
            IntStream.range(0, 10).forEach(_ -> db.get("key"));
            assertEquals(10, node.count("GET"));
        }
    }

    /// The silent connection stays open, and the node replies to health checks on another connection.
    @Test
    @Full
    void cachedValueIsNotUsedAfterItsConnectionGoesSilent() throws Exception {
        Set<Thread> silent = ConcurrentHashMap.newKeySet();
        CompletableFuture<String> end = new CompletableFuture<>();
        try (ScriptedNode node = new ScriptedNode(command -> {
                    if (silent.contains(Thread.currentThread())) {
                        return end.join();
                    }
                    boolean isFirstRead =
                            command.contains("key") && silent.isEmpty() && silent.add(Thread.currentThread());
                    return isFirstRead ? "+old\r\n" : null;
                });
                MurmurClient db = node.connect("&near-cache=1MiB")) {
            assertEquals("old", db.get("key"));
            await("the cached value is dropped", () -> !"old".equals(db.get("key")));
            assertTrue(node.count("GET") > 1);
        } finally {
            end.complete(ScriptedNode.HANG_UP);
        }
    }

    @Test
    void unsolicitedReplyIsNotGivenToNextCall() throws Exception {
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("twice") ? "+one\r\n+two\r\n" : null);
                MurmurClient db = node.connect("")) {
            assertEquals("one", db.get("twice"));
            assertEquals("OK", db.get("next"));
        }
    }

    @Test
    void rejectsNullArgumentsImmediately() throws IOException {
        try (ScriptedNode node = new ScriptedNode(_ -> null);
                MurmurClient db = node.connect("")) {
            Keys<String> keys = db.keys("names:", Codec.json(String.class));
            assertThrows(NullPointerException.class, () -> keys.put(null, "ann"));
            assertThrows(NullPointerException.class, () -> db.subscribe("news", null));
            assertEquals(0, node.count("SET") + node.count("SUBSCRIBE"));
        }
    }
}
