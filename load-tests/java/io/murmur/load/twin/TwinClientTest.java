package io.murmur.load.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Ports;
import io.murmur.resp.Reply;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the comparison. A second database of the Redis server plays the node, and gets deliberate bugs.
final class TwinClientTest {

    private static final int STEPS = 400;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Findings findings = new Findings();

    @TempDir
    private Path folder;

    @Test
    void acceptsNodeThatRefusesCommandsAndLosesReplies() throws IOException {
        AtomicInteger count = new AtomicInteger();
        String summary = run(node -> command -> {
            if (!command.getFirst().contains("ADD")) {
                return node.call(command);
            }
            return switch (count.incrementAndGet() % 12) {
                case 0 -> new Reply.Failure("TRYAGAIN", "");
                case 1 -> new Reply.Failure("UNKNOWN", "");
                case 2 -> throw new IOException("lost " + node.call(command));
                default -> node.call(command);
            };
        });
        assertEquals(List.of("0 faults: all guarantees held"), findings.report());
        assertFalse(summary.contains(" 0 uncertain keys"), summary);
    }

    /// The node replies correctly, but executes another command on the key afterwards.
    @ParameterizedTest
    @CsvSource({
        "PEXPIREAT, PERSIST @, PEXPIRETIME",
        "SADD, SADD @ stray, SMEMBERS",
        "HSET, HPEXPIREAT @ 4102444800000 FIELDS 1 e0, HPEXPIRETIME"
    })
    void findsWrongContentsAndExpiryTimes(String after, String bug, String read) throws IOException {
        run(node -> command -> {
            Reply reply = node.call(command);
            if (command.getFirst().equals(after)) {
                node.call(List.of(bug.replace("@", command.get(1)).split(" ", -1)));
            }
            return reply;
        });
        assertTrue(
                findings.report().stream().anyMatch(line -> line.startsWith("BROKEN: " + read + " ")),
                findings.report()::toString);
    }

    private String run(UnaryOperator<Server> bug) throws IOException {
        try (RealRedis server = new RealRedis(folder);
                Connection redis = new Connection(Ports.loopback(server.port()), TIMEOUT_MILLIS);
                Connection node = new Connection(Ports.loopback(server.port()), TIMEOUT_MILLIS)) {
            Contents.succeed(node, "SELECT", "1");
            // With this horizon, no expiry time passes, so the seed alone decides what happens.
            TwinClient client = new TwinClient(List.of(bug.apply(node)), redis, 1, 60, 1, findings);
            for (int step = 0; step < STEPS; step++) {
                client.step(new TwinClient.Phase("test", false, List.of()));
            }
            client.awaitExpiry();
            client.resynchronize();
            client.readAll("end", 0);
            return client.summary();
        }
    }
}
