package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.verify.VerifyCommand;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Await;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what groups store beside their keys, and what a count can overlook, on three nodes in this process.
@Full
final class HiddenRowsPathTest {

    private static final String SETTINGS = """
        murmur.redis.command-timeout = 2 s
        murmur.namespaces {
          default { protocol = raft, together = off }
          locks.protocol = paxos
        }
        """;

    /// A token from a clock that was decades ahead.
    private static final long FUTURE_TOKEN = 4_000_000_000_000_000L;

    @AutoClose
    private OperatedNodes nodes;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder, SETTINGS).form(3, "");
    }

    private OperatedNodes.Ended verify() {
        return nodes.run(new VerifyCommand(Map.of()), 1, "");
    }

    private void awaitReply(String expected, String... command) throws Exception {
        await(command[0] + " returns " + expected, () -> nodes.ask(1, command).equals(expected));
    }

    @Test
    void verifyComparesFencesRepliesAndScripts() throws Exception {
        awaitReply("0", "KV.FENCE", "9", "EXISTS", "locks:fenced");
        awaitReply("OK", "SET", "locks:once", "value");
        awaitReply("1", "KV.ONCE", "id", "DEL", "locks:once");
        await("SCRIPT LOAD", () -> nodes.ask(1, "SCRIPT", "LOAD", "return 1").startsWith("\""));
        await("the replicas agree", () -> verify().exitCode() == 0);
        StoredRowEdits.stopAndSpoil(nodes, 3, null, Key.of("locks:fenced"), Key.of("locks:once"), HiddenKeys.KEYLESS);
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        OperatedNodes.Ended ended = Await.awaitValue(
                "all vote", this::verify, result -> !result.output().contains("incomplete"));
        for (String name : List.of("locks:fenced", "locks:once", "(loaded scripts)")) {
            ended.assertIs(1, "key \"" + name + "\"");
        }
    }

    private long takeAndReleaseLock() throws Exception {
        String token = Await.awaitValue(
                "the lock",
                () -> nodes.ask(2, "KV.LOCK", "locks:a", "owner", "60000"),
                reply -> !reply.startsWith("-"));
        await(
                "the lock is released",
                () -> !nodes.ask(2, "KV.UNLOCK", "locks:a", token).startsWith("-"));
        return Long.parseLong(token);
    }

    private void change(String line) {
        nodes.plan(1, line).assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
    }

    @Test
    void tokensGrowAcrossChangesOfTheNamespace() throws Exception {
        // The second namespace has the groups 4 to 7.
        for (int group = 4; group < 8; group++) {
            awaitReply("OK", "KV.BACKUP", "RAISE", "" + group, "" + FUTURE_TOKEN);
        }
        long last = takeAndReleaseLock();
        assertTrue(last > FUTURE_TOKEN);
        change("namespace locks protocol=active");
        nodes.stop(1, 2, 3);
        nodes.start(1, 2, 3);
        nodes.awaitInTouch(1, 2, 3);
        for (String line :
                List.of("namespace locks protocol=raft", "remove-namespace locks", "namespace locks protocol=paxos")) {
            change(line);
            long token = takeAndReleaseLock();
            assertTrue(token > last, token + " follows " + last + " after " + line);
            last = token;
        }
    }

    @Test
    void infoCountsASmallDatabaseBesideALargeOne() throws Exception {
        Stream<String> pairs = IntStream.range(0, 5_000).boxed().flatMap(number -> Stream.of("{tag}" + number, "v"));
        awaitReply("OK", Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
        try (RawClient client = nodes.connect(1)) {
            assertEquals("OK", client.ask("SELECT", "3"));
            assertEquals("OK", client.ask("SET", "{tag}small", "v"));
            // The section is missing until every group has a leader.
            String info = Await.awaitValue(
                    "the keys are counted", () -> client.ask("INFO", "keyspace"), text -> text.contains("Keyspace"));
            assertTrue(info.contains("db0:keys=") && info.contains("db3:keys=1,"), info);
        }
    }
}
