package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.client.NotExecutedException;
import io.murmur.client.data.Change;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks which events the position of a reader survives, and that the others give it an error.
@Full
@Timeout(600)
final class FeedPositionsPathTest {
    private static final String SETTINGS = """
        murmur.namespaces {
          one { protocol = raft, changes = 1h }
          spread { protocol = raft, together = off, commit = two-phase, changes = 1h }
          brief { protocol = raft, changes = 1s }
        }
        """;
    private static final List<String> NAMESPACES = List.of("one", "spread");
    private static final int KEYS = 12;

    @TempDir
    private Path folder;

    /// Writes some keys in each namespace. The feeds must then have exactly these changes.
    private static void writeAndFollow(MurmurClient client, List<ChangeFeed> feeds, String value) {
        for (int i = 0; i < feeds.size(); i++) {
            String prefix = NAMESPACES.get(i) + ":" + value;
            List<String> keys =
                    IntStream.range(0, KEYS).mapToObj(number -> prefix + number).toList();
            keys.forEach(key -> await("SET " + key, () -> {
                try {
                    // The condition keeps a retry from adding a second change.
                    client.call("SET", key, value, "NX");
                    return true;
                } catch (MurmurException _) {
                    return false;
                }
            }));
            ChangeFeed feed = feeds.get(i);
            List<Change> changes = new ArrayList<>();
            await(() -> "all changes, but has " + changes, () -> {
                changes.addAll(feed.poll(Duration.ofSeconds(1)));
                return changes.size() >= KEYS;
            });
            assertEquals(
                    keys.stream()
                            .map(key -> "write SET " + key + " " + value)
                            .sorted()
                            .toList(),
                    changes.stream().map(Change::toString).sorted().toList());
        }
    }

    private static List<ChangeFeed> feedsOf(MurmurClient client) {
        return NAMESPACES.stream().map(client::changes).toList();
    }

    private static String errorOf(ChangeFeed feed) {
        return assertThrows(NotExecutedException.class, () -> feed.poll(Duration.ZERO))
                .errorCode();
    }

    @Test
    void survivesMovesFailoversAndALostDiskButNotLostChanges() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder, SETTINGS).form(3, "")) {
            List<String> positions;
            try (MurmurClient client = MurmurClient.connect(nodes.url(1))) {
                List<ChangeFeed> feeds = feedsOf(client);
                writeAndFollow(client, feeds, "first");
                for (int node : List.of(1, 2, 3)) {
                    nodes.stop(node);
                    writeAndFollow(client, feeds, "without-n" + node);
                    nodes.start(node);
                    nodes.awaitInTouch(1, 2, 3);
                }

                nodes.stop(3);
                nodes.wipe(3);
                await("n3 may be replaced", () -> nodes.plan(1, "replace n3").exitCode() == 0);
                nodes.plan(1, "commit --no-watch").assertIs(0, "replace n3");
                nodes.start(3);
                nodes.plan(1, "watch").assertIs(0, "The last plan is done");
                // The refilled node is now part of every majority.
                nodes.stop(2);
                writeAndFollow(client, feeds, "replaced");
                nodes.start(2);
                nodes.awaitInTouch(1, 2, 3);

                client.call("XGROUP", "CREATE", "one:__changes__", "index", "0");
                // These writes need n1, which therefore has the group too.
                nodes.stop(2);
                writeAndFollow(client, feeds, "on-n1");
                nodes.start(2);
                nodes.awaitInTouch(1, 2, 3);

                nodes.stop(1);
                writeAndFollow(client, feeds, "lost");
                positions = feeds.stream().map(ChangeFeed::position).toList();
            }

            nodes.stop(2, 3);
            nodes.wipe(2);
            nodes.wipe(3);
            nodes.start(1, 2, 3);
            await(
                    "the loss is known",
                    () -> nodes.recover(1, "--nodes n1").output().contains("add --accept-loss"));
            var recovered = CompletableFuture.supplyAsync(
                    () -> nodes.recover(1, "--nodes n1 --accept-loss"), Thread::startVirtualThread);
            nodes.restartInPlaceOfLost(2);
            nodes.restartInPlaceOfLost(3);
            recovered.get().assertIs(0, "");
            try (MurmurClient client = MurmurClient.connect(nodes.url(1))) {
                writeAndFollow(client, feedsOf(client), "recovered");
                for (int i = 0; i < positions.size(); i++) {
                    assertEquals("TRIMMED", errorOf(client.changes(NAMESPACES.get(i), positions.get(i))));
                }
                Object[] read = {"XREADGROUP", "GROUP", "index", "one", "STREAMS", "one:__changes__", ">"};
                assertEquals(
                        "TRIMMED",
                        assertThrows(NotExecutedException.class, () -> client.call(read))
                                .errorCode());
                client.call("XGROUP", "SETID", "one:__changes__", "index", "0");
                assertTrue(client.call(read).toString().contains("one:recovered0"));
            }
        }
    }

    @Test
    void failsAfterTheRetentionAndWhileTheFeedIsOff() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder, SETTINGS).form(1, "");
                MurmurClient client = MurmurClient.connect(nodes.url(1))) {
            ChangeFeed brief = client.changes("brief");
            client.set("brief:k", "v");
            await(
                    "the entry is trimmed",
                    () -> nodes.ask(1, "XLEN", "brief:__changes__").equals("0"));
            assertEquals("TRIMMED", errorOf(brief));

            ChangeFeed one = client.changes("one");
            client.set("one:k", "v");
            var blocked = client.async().call("XREAD", "BLOCK", 60_000, "STREAMS", "one:__changes__", "$");
            nodes.plan(1, "namespace one changes=off").assertIs(0, "Draft");
            nodes.plan(1, "commit").assertIs(0, "");
            assertEquals("NOFEED", errorOf(one));
            String failure =
                    assertThrows(ExecutionException.class, blocked::get).toString();
            assertTrue(failure.contains("NOFEED"), failure);
        }
    }

    /// Each node passes the entry on from the leader, or reads it itself.
    @Test
    void deliversAnEntryOfTheWidestCommandThroughEveryNode() throws Exception {
        int arguments = 600_000;
        try (OperatedNodes nodes =
                        new OperatedNodes(folder, SETTINGS + "murmur.redis.arguments-max = 1048576").form(2, "");
                MurmurClient client = MurmurClient.connect(nodes.url(1))) {
            ChangeFeed feed = client.changes("one");
            client.call(
                    Stream.concat(Stream.of("XADD", "one:wide", "1-1"), Collections.nCopies(arguments, "x").stream())
                            .toArray());

            assertEquals(
                    3 + arguments,
                    feed.poll(Duration.ofSeconds(30)).getFirst().effect().size());
            for (int node : List.of(1, 2)) {
                assertTrue(nodes.ask(node, "XREAD", "STREAMS", "one:__changes__", "0")
                                .length()
                        > 2 * arguments);
            }
        }
    }

    @Test
    void endsAPollAlthoughEveryPageEndsWithinATransaction() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder, SETTINGS).form(1, "");
                MurmurClient client = MurmurClient.connect(nodes.url(1))) {
            ChangeFeed feed = client.changes("one");
            client.set("one:odd", "v");
            IntStream.range(0, 1_500)
                    .mapToObj(_ -> client.async().call("MSET", "one:a", "v", "one:b", "v"))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertEquals(1_001, feed.poll(Duration.ZERO).size());
            assertEquals(feed.position(), feed.positionAfter(1_001));
            List<Change> rest = client.changes("one", feed.positionAfter(2)).poll(Duration.ZERO);
            assertEquals("one:b", rest.getFirst().keyText());
        }
    }
}
