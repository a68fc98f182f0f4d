package io.murmur.server.redis.move;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.machine.Safeguards;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what clients get from a node that never learns how the pause of a move has ended.
final class LongPauseTest {

    private static final Namespace OTHER = Namespace.raft("default", 1, true);
    private static final Namespaces SOURCE = new Namespaces(OTHER, List.of(Namespace.raft("m", 1, true)));
    private static final Namespaces PAUSED = SOURCE.whileMoving(
            new KeyMove("m", false, KeyMove.Phase.PAUSED, 1, 2),
            new Namespaces(OTHER, List.of(Namespace.raft("m", 1, false))),
            1);

    private final AtomicLong nanos = new AtomicLong();
    private volatile Namespaces gated = SOURCE;

    @AutoClose
    private RaftServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        var gate = new CommandGate(
                () -> gated, KnownCommands.TABLE, () -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(20)), Safeguards.ALL);
        server = new RaftServer(folder, SOURCE, gate);
    }

    @Test
    void failsAPipelinedTransactionAsAWhole() throws IOException {
        try (RawClient client = server.connect()) {
            gated = PAUSED;
            assertTrue(client.ask("INCR", "m:key").startsWith("-TRYAGAIN"));
            client.send("MULTI\r\nINCR other\r\nEXEC\r\n");
            assertEquals("OK", client.read());
            assertEquals("QUEUED", client.read());
            String reply = client.read();
            assertTrue(reply.startsWith("-EXECABORT") && reply.contains("TRYAGAIN"), reply);

            gated = SOURCE;
            assertEquals("0", client.ask("EXISTS", "other"));
            assertEquals("1", client.ask("INCR", "m:key"));
        }
    }

    @Test
    void failsAnInterruptedBlockingCommand() throws IOException {
        try (RawClient client = server.connect();
                RawClient mover = server.connect()) {
            client.send("BLPOP m:queue 0\r\n");
            await("the client is blocked", () -> mover.ask("CLIENT", "LIST").contains("flags=b"));
            gated = PAUSED;
            assertEquals("1", mover.ask("KV.MOVE", "DRAIN", "1", "2"));
            assertTrue(client.read().startsWith("-TRYAGAIN"));
        }
    }
}
