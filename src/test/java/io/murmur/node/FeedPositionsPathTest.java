package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.client.NotExecutedException;
import io.murmur.client.data.Change;
import io.murmur.examples.mirror.Mirror;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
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
            nodes.plan(1, "namespace one changes=off").assertIs(0, "Draft");
            nodes.plan(1, "commit").assertIs(0, "");
            assertEquals("NOFEED", errorOf(one));
        }
    }

    @Test
    void letsTheExampleKeepACopyInStepAcrossItsRestart() throws Exception {
        try (OperatedNodes from = new OperatedNodes(folder.resolve("from"), SETTINGS).form(1, "");
                OperatedNodes to = new OperatedNodes(folder.resolve("to"), "murmur.namespaces.spread.protocol = raft")
                        .form(1, "");
                MurmurClient source = MurmurClient.connect(from.url(1));
                MurmurClient copy = MurmurClient.connect(to.url(1))) {
            source.call("RPUSH", "spread:list", "a", "b");
            source.call("KV.FENCE", 7, "SET", "spread:fenced", "1");
            source.call("MSET", "spread:x", "1", "spread:y", "2");
            Mirror.copyNext(source.changes("spread", ChangeFeed.OLDEST), copy, "spread:position");

            source.call("LPOP", "spread:list");
            source.call("RENAME", "spread:x", "spread:z");
            ChangeFeed feed = source.changes("spread", Objects.requireNonNull(copy.get("spread:position")));
            await("the copy has all changes", () -> {
                Mirror.copyNext(feed, copy, "spread:position");
                return copy.get("spread:x") == null && copy.get("spread:z") != null;
            });
            assertEquals(
                    "[b]", copy.call("LRANGE", "spread:list", 0, -1).asList().toString());
            assertEquals(
                    "[1, 2, 1]",
                    copy.call("MGET", "spread:z", "spread:y", "spread:fenced")
                            .asList()
                            .toString());
        }
    }
}
