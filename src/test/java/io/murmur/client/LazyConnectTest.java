package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.murmur.client.ClientHealth.Status;
import io.murmur.load.target.Ports;
import io.murmur.node.OperatedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a client that is created before its cluster is up.
@Timeout(180)
final class LazyConnectTest {

    /// Starts one call of each kind, each on its own thread.
    private static List<CompletableFuture<Void>> startEveryKindOfCall(MurmurClient db) {
        return Stream.<Runnable>of(
                        () -> db.set("plain", 1),
                        () -> db.async().get("plain").join(),
                        () -> db.pipeline().get("plain").join(),
                        () -> db.linearizableReads().get("plain"),
                        () -> db.staleReads().get("plain"),
                        () -> db.session().get("active:plain"),
                        () -> db.localSession().get("plain"),
                        () -> db.transaction(tx -> tx.set("written", 1)),
                        () -> db.transaction(tx -> tx.get("read")),
                        () -> db.lock("lock", Duration.ofMinutes(1)).close(),
                        () -> db.subscribe("other", _ -> {}).close(),
                        () -> db.keys("names:", Codec.text()).update("1", _ -> "ann"),
                        () -> db.queue("jobs", Codec.text()).add("job"))
                .map(call -> CompletableFuture.runAsync(call, Thread::startVirtualThread))
                .toList();
    }

    private static void assertNotExecuted(List<CompletableFuture<Void>> calls, String reason) {
        for (CompletableFuture<Void> call : calls) {
            var failure = assertThrows(CompletionException.class, call::join);
            assertInstanceOf(NotExecutedException.class, failure.getCause());
            assertTrue(failure.toString().contains(reason), failure::toString);
        }
    }

    @Test
    void everythingThatWasStartedEarlyWorksOnceTheNodeIsUp(@TempDir Path directory) throws Exception {
        int port = Ports.free(1).getFirst();
        var registry = new SimpleMeterRegistry();
        String url = "murmur://127.0.0.1:" + port + "/3?lazy-connect=on&near-cache=1MiB&timeout=150s&silence=20s";
        var settings = ClientSettings.builder().url(url).meterRegistry(registry);
        var member = new CompletableFuture<MemberEvent>();
        var message = new CompletableFuture<Message>();
        try (OperatedNodes nodes = new OperatedNodes(directory);
                MurmurClient db = MurmurClient.connect(settings.build());
                MemberWatch _ = db.watchMembers(member::complete)) {
            var calls = startEveryKindOfCall(db);
            var subscription = CompletableFuture.supplyAsync(
                    () -> db.subscribe("news", message::complete), Thread::startVirtualThread);
            AsyncCommands pipeline = db.pipeline();
            var counts = Stream.generate(() -> pipeline.incr("count")).limit(50).toList();
            CompletableFuture<?> total = pipeline.get("count");
            JobQueue<String> jobs = db.queue("jobs", Codec.text());
            JobQueue<String> unsafeJobs = db.queue("active:jobs", Codec.text());
            Keys<String> withoutMerge = db.keys("active:", Codec.text());
            ReadView stale = db.staleReads();
            assertEquals(Status.UNREACHABLE, db.health().status());

            nodes.form(1, "murmur.ports.single = " + port);

            calls.forEach(CompletableFuture::join);
            assertTrue(db.health().isUp());
            assertEquals(
                    LongStream.rangeClosed(1, 50).boxed().toList(),
                    counts.stream().map(CompletableFuture::join).toList());
            assertEquals("50", total.join());
            assertEquals("n1", member.get().name());
            assertEquals(1, jobs.counts().ready());
            assertEquals("ann", stale.get("names:1"));
            assertThrows(IllegalArgumentException.class, () -> unsafeJobs.add("job"));
            assertThrows(IllegalArgumentException.class, () -> withoutMerge.get("1"));
            assertThrows(IllegalArgumentException.class, () -> withoutMerge.put("1", "ann"));
            try (Subscription _ = subscription.get()) {
                db.publish("news", "hello");
                assertEquals("hello", message.get().content().asText());
            }
            Counter hits =
                    registry.get("murmur.client.cache").tag("result", "hit").counter();
            await("a read is cached", () -> "1".equals(db.get("plain")) && hits.count() > 0);
            try (MurmurClient other = MurmurClient.connect(url)) {
                other.set("plain", 2);
            }
            await("the change is seen", () -> "2".equals(db.get("plain")));
            try (MurmurClient wrong = MurmurClient.connect(url + "&database=9999")) {
                await("the database is refused", () -> wrong.health().status() == Status.REFUSED);
            }
        }
    }

    @Test
    void wrongPasswordIsReportedUntilTheClusterAcceptsIt() throws IOException {
        AtomicBoolean isAccepted = new AtomicBoolean();
        try (ScriptedNode node = new ScriptedNode(_ -> isAccepted.get() ? null : "-WRONGPASS invalid\r\n");
                MurmurClient db = node.connect("&lazy-connect=on&password=secret&timeout=100ms")) {
            await("the login is refused", () -> db.health().status() == Status.REFUSED);
            assertNotExecuted(startEveryKindOfCall(db), "WRONGPASS");

            isAccepted.set(true);

            db.withTimeout(Duration.ofMinutes(1)).set("key", 1);
            assertTrue(db.health().isUp());
        }
    }

    @Test
    void closingEndsTheCallsThatWaitForTheCluster() throws IOException {
        try (ScriptedNode node = new ScriptedNode(_ -> ScriptedNode.HANG_UP);
                MurmurClient db = node.connect("&lazy-connect=on&timeout=10m")) {
            var calls = startEveryKindOfCall(db);
            await("the client has retried", () -> node.count("HELLO") > 2);

            db.closeWithin(Duration.ZERO);

            assertNotExecuted(calls, "clos");
            assertEquals(Status.CLOSED, db.health().status());
        }
    }
}
