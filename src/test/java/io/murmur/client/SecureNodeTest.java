package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.murmur.node.OperatedNodes;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the client against one node that requires TLS, a client certificate and a password.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Timeout(120)
final class SecureNodeTest {
    private OperatedNodes nodes;
    private TlsFiles files;
    private MurmurClient admin;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        TestCertificates authority = new TestCertificates(folder);
        TlsFiles ofNode = authority.issue("node", "127.0.0.1");
        files = authority.issue("app");
        nodes = new OperatedNodes(folder, "murmur.namespaces.default.protocol = raft")
                .form(1, """
                    murmur.tls { certificate = "%s", key = "%s", authorities = "%s" }
                    murmur.tls { clients = required, client-certificates = required }
                    """.formatted(ofNode.certificate(), ofNode.key(), ofNode.authorities()));
        admin = MurmurClient.connect(settings("127.0.0.1").build());
        admin.set("ready", 1);
        admin.call("ACL", "SETUSER", "app", "on", ">secret", "~shop:*", "+@all", "-@dangerous");
    }

    @AfterAll
    void stop() throws IOException {
        admin.close();
        nodes.close();
    }

    private ClientSettings.Builder settings(String host) {
        return ClientSettings.builder()
                .url("murmurs://" + host + ":" + nodes.plainPort(1) + "?timeout=90s&connect-timeout=60s&silence=20s")
                .tlsCa(Objects.requireNonNull(files.authorities()))
                .tlsCertificate(Objects.requireNonNull(files.certificate()))
                .tlsKey(Objects.requireNonNull(files.key()));
    }

    private static NotExecutedException refusal(ClientSettings.Builder settings) {
        return assertThrows(NotExecutedException.class, () -> MurmurClient.connect(settings.build()));
    }

    @Test
    void logsInAndSelectsADatabase() {
        try (MurmurClient app = MurmurClient.connect(
                settings("127.0.0.1").user("app").password("secret").database(3).build())) {
            assertEquals(1, app.increment("shop:visits", 1));
            assertEquals(
                    "NOPERM",
                    assertThrows(NotExecutedException.class, () -> app.increment("other", 1))
                            .errorCode());
        }
        assertNull(admin.get("shop:visits"));
    }

    @Test
    void refusesAWrongPasswordAndAnotherHost() {
        assertEquals(
                "WRONGPASS",
                refusal(settings("127.0.0.1").user("app").password("wrong")).errorCode());
        String message = refusal(settings("localhost")).getMessage();
        assertTrue(message.contains("localhost") && message.contains("TLS"), message);
    }

    /// The timeout is so short that some calls time out while they are in flight.
    @Test
    void writeRetriedAfterUnknownOutcomeIsAppliedOnce() {
        String script = "for i = 1, 300000 do end return redis.call('INCR', KEYS[1])";
        long count = 0;
        int unknown = 0;
        while (unknown < 3) {
            try {
                assertEquals(
                        count + 1,
                        admin.withTimeout(Duration.ofMillis(1 + count % 5))
                                .call("EVAL", script, 1, "slow")
                                .asLong());
                count++;
            } catch (OutcomeUnknownException e) {
                assertEquals(++count, e.retry().asLong());
                assertEquals(count, e.retry().asLong());
                unknown++;
            } catch (NotExecutedException e) {
                assertEquals(count, admin.increment("slow", 0));
            }
        }
        assertEquals(count, admin.increment("slow", 0));
    }

    @Test
    void timesCallsByCommandAndNodeWithoutSplittingTheReleasedMeter() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (MurmurClient db = MurmurClient.connect(
                settings("127.0.0.1").meterRegistry(registry).build())) {
            db.set("timed", 1);
            db.call("set", "timed", 2);
            db.transaction(tx -> tx.set("timed", 3));
            assertThrows(NotExecutedException.class, () -> db.call("NONSENSE"));
        }

        awaitTimedCalls(2, registry, "SET", "answered");
        awaitTimedCalls(1, registry, "EXEC", "answered");
        awaitTimedCalls(1, registry, "other", "not_executed");
        var released = registry.timer("murmur.client.calls", "client", "murmur-client", "outcome", "answered");
        assertEquals(3, released.count());
    }

    private static void awaitTimedCalls(int count, SimpleMeterRegistry registry, String command, String outcome) {
        var search = registry.find("murmur.client.commands").tags("command", command, "node", "n1", "outcome", outcome);
        await(
                count + " calls of " + command + " are timed",
                () -> search.timers().stream().anyMatch(timer -> timer.count() == count));
    }

    @Test
    void cachesReadsUntilTheirKeyChanges() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (MurmurClient cached = MurmurClient.connect(
                settings("127.0.0.1").nearCache(1 << 20).meterRegistry(registry).build())) {
            Counter hits =
                    registry.get("murmur.client.cache").tag("result", "hit").counter();
            admin.set("price", 1);
            await("a read is cached", () -> "1".equals(cached.get("price")) && hits.count() > 0);
            admin.set("price", 2);
            await("the change is seen", () -> "2".equals(cached.get("price")));
            for (int price = 3; price < 50; price++) {
                cached.set("price", price);
                assertEquals("" + price, cached.get("price"));
            }
            admin.set("price", 50, Duration.ofMillis(500));
            await("the key expires", () -> cached.get("price") == null);
            assertTrue(registry.get("murmur.client.calls")
                            .tag("outcome", "answered")
                            .timer()
                            .count()
                    > 90);
        }
    }
}
