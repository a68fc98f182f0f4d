package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which changes of a stream abort a transaction that watches it.
final class WatchedStreamsTest {
    private static final String READ = "XREADGROUP GROUP g c COUNT 1 STREAMS raft:s >";
    private static final String ADD = "XADD raft:s * f v";

    private RaftServer server;
    private RawClient watcher;
    private RawClient other;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        server = new RaftServer(folder.resolve("node"));
        watcher = server.connect();
        other = server.connect();
        createStream();
    }

    @AfterEach
    void close() throws IOException {
        watcher.close();
        other.close();
        server.close();
    }

    private void createStream() throws IOException {
        run("DEL raft:s;XADD raft:s 1-1 f v;XADD raft:s 2-1 f v;XGROUP CREATE raft:s g 0;" + READ);
    }

    /// Sends commands, which are separated by semicolons, through the other connection.
    private void run(String commands) throws IOException {
        for (String command : commands.split(";", -1)) {
            String reply = other.ask(command.split(" ", -1));
            assertFalse(reply.startsWith("-"), command + ": " + reply);
        }
    }

    private static String exec(RawClient client) throws IOException {
        client.ask("MULTI");
        client.ask("PING");
        return client.ask("EXEC");
    }

    private String execAfter(String commands) throws IOException {
        createStream();
        watcher.ask("WATCH", "raft:s");
        run(commands);
        return exec(watcher);
    }

    @Test
    void ignoresChangesOfConsumerGroups() throws IOException {
        for (String commands : List.of(
                "XACK raft:s g 1-1",
                READ + ";XACK raft:s g 1-1 2-1",
                "XCLAIM raft:s g d 0 1-1;XAUTOCLAIM raft:s g e 0 0",
                "XGROUP CREATE raft:s h $ MKSTREAM;XGROUP DELCONSUMER raft:s g c;XGROUP DESTROY raft:s g",
                "MULTI;XSETID raft:s 9-9;" + READ + ";EXEC")) {
            assertEquals("[PONG]", execAfter(commands), commands);
        }
    }

    @Test
    void detectsOtherChangesBeforeAndAfterThoseOfGroups() throws IOException {
        for (String change : List.of(ADD, "XDEL raft:s 1-1", "XTRIM raft:s MAXLEN 1", "EXPIRE raft:s 999")) {
            for (String commands : List.of(change + ";" + READ, READ + ";" + change)) {
                assertEquals("nil", execAfter(commands), commands);
                assertEquals("nil", execAfter("MULTI;" + commands + ";EXEC"), commands);
            }
        }
        assertEquals("nil", execAfter("MULTI;DEL raft:s;XGROUP CREATE raft:s g 0 MKSTREAM;EXEC"));
        assertEquals("nil", execAfter(READ + ";FLUSHALL"));
    }

    @Test
    void laterWatchDoesNotHideChangeFromEarlierOne() throws IOException {
        assertEquals("nil", execAfter(ADD + ";WATCH raft:s;" + READ));
        assertEquals("[PONG]", exec(other));
        assertEquals("[PONG]", execAfter(READ + ";WATCH raft:s;XACK raft:s g 1-1"));
    }

    @Test
    void abortsIfTheLeaderHasForgottenTheStream() throws IOException {
        List<String> streams = IntStream.range(0, 20)
                .mapToObj(i -> "raft:" + i + "x".repeat(4_000))
                .toList();
        for (String stream : streams) {
            run("XADD " + stream + " * f v");
        }
        assertEquals("nil", execAfter("WATCH " + String.join(" ", streams) + ";" + READ));
    }
}
