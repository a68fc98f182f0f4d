package io.murmur.node;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.verify.VerifyCommand;
import io.murmur.lab.proxy.WanProxy;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests linked clusters with complete nodes in this process. East has three nodes, and the other regions have one.
@Execution(ExecutionMode.CONCURRENT)
final class LinksPathTest {

    private static final String NAMESPACES = """
        murmur.namespaces { default.protocol = active, passive.protocol = passive, raft.protocol = raft }
        murmur.redis.pubsub.notify-keyspace-events = KEA
        """;

    private static String urlOf(OperatedNodes region) {
        return "redis://127.0.0.1:" + region.plainPort(1);
    }

    private static void link(OperatedNodes region, String name, String url) {
        await(
                "links are supported",
                () -> !region.plan(1, "unlink none").output().contains("upgrade all"));
        region.plan(1, "link " + name + " " + url).assertIs(0, "(raft), users, functions and channels");
        region.plan(1, "commit").assertIs(0, "");
    }

    private static void awaitLinks(OperatedNodes region, int node, String state) {
        awaitValue(
                "the links are " + state,
                () -> region.node(node).view().links(),
                links -> !links.isEmpty()
                        && links.stream().allMatch(link -> link.state().equals(state)));
    }

    private static void awaitReply(OperatedNodes region, String reply, String... command) {
        awaitValue(String.join(" ", command), () -> region.ask(1, command), reply::equals);
    }

    private static String[] withElements(String command, String key, int count) {
        return Stream.concat(Stream.of(command, key), IntStream.range(0, count).mapToObj(number -> "element" + number))
                .toArray(String[]::new);
    }

    @Test
    void regionsShareLeaderlessDataThroughACutAndARebuild(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = new OperatedNodes(folder.resolve("east"), NAMESPACES).form(3, "");
                OperatedNodes west = new OperatedNodes(folder.resolve("west"), NAMESPACES).form(1, "");
                WanProxy toEast = new WanProxy(0, () -> List.of(east.plainPort(2), east.plainPort(3)), Duration.ZERO);
                WanProxy toWest = new WanProxy(0, () -> List.of(west.plainPort(1)), Duration.ZERO)) {
            east.awaitFeature("runs");
            awaitReply(east, "OK", "SET", "old", "1");
            awaitReply(east, "OK", "SET", "raft:local", "1");
            assertEquals("2000", east.ask(1, withElements("SADD", "large", 2_000)));
            assertEquals("2000", east.ask(1, withElements("RPUSH", "list", 2_000)));

            link(west, "east", "redis://127.0.0.1:" + toEast.port());
            assertTrue(west.ask(1, "GET", "old").contains("TRYAGAIN this region is still copying"));
            awaitValue(
                    "a reason",
                    () -> west.status(1).output(),
                    output -> output.contains("east has not linked this cluster yet"));
            link(east, "west", "redis://127.0.0.1:" + toWest.port());
            awaitLinks(west, 1, LinkStatus.UP);
            assertEquals("\"1\"", west.ask(1, "GET", "old"));
            assertEquals("2000", west.ask(1, "SCARD", "large"));
            awaitReply(west, "nil", "GET", "raft:local");

            pushCrossesAsOneElement(east, west);
            sessionAndWaitCross(east, west);
            remoteWritesCauseEvents(east, west);
            expiredFieldIsDropped(east, west);
            bothSidesWriteDuringACut(east, west, List.of(toEast, toWest));
            rebuildWest(east, west, folder);
        }
    }

    private static void pushCrossesAsOneElement(OperatedNodes east, OperatedNodes west) throws Exception {
        LongSupplier sent = () -> IntStream.rangeClosed(1, 3)
                .mapToLong(node -> east.node(node).view().links().getFirst().uncompressedBytes())
                .sum();
        long before = sent.getAsLong();
        assertEquals("2001", east.ask(2, "RPUSH", "list", "last"));
        awaitReply(west, "\"last\"", "LINDEX", "list", "-1");
        assertTrue(sent.getAsLong() - before < 30_000, "the whole list has over 100,000 bytes");
    }

    private static void sessionAndWaitCross(OperatedNodes east, OperatedNodes west) throws Exception {
        try (RawClient origin = east.connect(2);
                RawClient moved = west.connect(1)) {
            assertEquals("OK", origin.ask("KV.SESSION", "BEGIN"));
            assertEquals("OK", origin.ask("SET", "passive:profile", "new"));
            String token = origin.ask("KV.SESSION", "TOKEN").replace("\"", "");
            await(
                    "the session begins",
                    () -> moved.ask("KV.SESSION", "BEGIN", token).equals("OK"));
            assertEquals("\"new\"", moved.ask("GET", "passive:profile"));

            assertEquals("OK", origin.ask("SET", "waited", "1"));
            assertEquals("3", origin.ask("WAIT", "3", "60000"));
            assertEquals("\"1\"", west.ask(1, "GET", "waited"));
            assertEquals("3", east.ask(3, "WAIT", "3", "60000"), "on a connection that has not written");
        }
    }

    private static void remoteWritesCauseEvents(OperatedNodes east, OperatedNodes west) throws Exception {
        try (RawClient subscriber = west.connect(1);
                RawClient cache = west.connect(1)) {
            subscriber.ask("SUBSCRIBE", "__keyspace@0__:watched");
            cache.ask("HELLO", "3");
            assertEquals("OK", cache.ask("CLIENT", "TRACKING", "ON"));
            cache.ask("GET", "watched");
            for (String command : List.of("set watched 1", "expire watched 1000", "del watched", "hset watched a 1")) {
                east.ask(1, command.split(" ", -1));
                String event = subscriber.read();
                assertTrue(event.contains('"' + command.split(" ", -1)[0] + '"'), event);
            }
            assertTrue(cache.read().contains("invalidate"));
        }
    }

    /// The west has to ask the replicas of the east first.
    private static void expiredFieldIsDropped(OperatedNodes east, OperatedNodes west) throws Exception {
        assertEquals("2", west.ask(1, "HSET", "profile", "brief", "x".repeat(2_000), "lasting", "x"));
        assertEquals("[1]", west.ask(1, "HPEXPIRE", "profile", "100", "FIELDS", "1", "brief"));
        awaitReply(east, "[\"lasting\"]", "HKEYS", "profile");

        await("the field is dropped", () -> {
            assertEquals("0", west.ask(1, "HSET", "profile", "lasting", "y"));
            return Long.parseLong(west.ask(1, "MEMORY", "USAGE", "profile")) < 2_000;
        });
    }

    private static void bothSidesWriteDuringACut(OperatedNodes east, OperatedNodes west, List<WanProxy> wan)
            throws Exception {
        try (RawClient confirmed = east.connect(1)) {
            assertEquals("OK", confirmed.ask("SET", "waited", "2"));
            assertEquals("3", confirmed.ask("WAIT", "3", "60000"));
            // Only the answers of west are cut off, and east has not noticed it yet.
            wan.getFirst().setCut(true);
            assertNotEquals("3", confirmed.ask("WAIT", "3", "200"));
        }
        assertNotEquals("3", east.ask(1, "WAIT", "3", "200"), "on a connection that has not written");
        assertFalse(east.ask(1, "WAITAOF", "1", "3", "200").contains("3"));
        wan.forEach(direction -> direction.setCut(true));
        awaitLinks(west, 1, LinkStatus.DOWN);
        String token;
        try (RawClient client = east.connect(1)) {
            client.ask("KV.SESSION", "BEGIN");
            assertEquals("5", client.ask("INCRBY", "counter", "5"));
            token = client.ask("KV.SESSION", "TOKEN").replace("\"", "");
            assertEquals("2", client.ask("WAIT", "3", "1500"));
        }
        assertEquals("1", east.ask(1, "SREM", "large", "element7"));
        assertEquals("2", west.ask(1, "INCRBY", "counter", "2"));
        assertEquals("1", west.ask(1, "DEL", "old"));
        assertTrue(west.ask(1, "KV.SESSION", "BEGIN", token).contains("TRYAGAIN"));
        west.run(new VerifyCommand(Map.of()), 1, "").assertIs(1, "while its link is down");

        double downSeconds = west.node(1).view().links().getFirst().downSeconds();
        west.stop(1);
        west.start(1);
        west.awaitInTouch(1);
        awaitValue(
                "the lag survives the restart",
                () -> west.node(1).view().links().getFirst().behindSeconds(),
                seconds -> seconds >= downSeconds);

        wan.forEach(direction -> direction.setCut(false));
        for (OperatedNodes region : List.of(east, west)) {
            awaitReply(region, "\"7\"", "GET", "counter");
            awaitReply(region, "nil", "GET", "old");
            awaitReply(region, "1999", "SCARD", "large");
        }
        await(
                "the regions agree",
                () -> east.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);
        await("the delete is purged", () -> tombstonesOf(west) == 0 && tombstonesOf(east) == 0);
    }

    private static long tombstonesOf(OperatedNodes region) {
        return Objects.requireNonNull(region.node(1).view().sizes()).tombstones();
    }

    private static void rebuildWest(OperatedNodes east, OperatedNodes west, Path folder) throws Exception {
        east.plan(1, "namespace extra protocol=passive").assertIs(0, "Make the same change in all regions");
        east.plan(1, "abort").assertIs(0, "");
        east.plan(1, "unlink west --lost").assertIs(0, "never returns");
        east.plan(1, "commit").assertIs(0, "");
        awaitValue(
                "west learns of it",
                () -> west.status(1).output(),
                output -> output.contains("east has unlinked this cluster"));
        east.plan(1, "link west " + urlOf(west)).assertIs(1, "never returns");
        try (OperatedNodes rebuilt = new OperatedNodes(folder.resolve("rebuilt"), NAMESPACES).form(1, "")) {
            link(east, "west", urlOf(rebuilt));
            link(rebuilt, "east", urlOf(east));
            awaitReply(rebuilt, "\"7\"", "GET", "counter");
            assertEquals("2001", rebuilt.ask(1, "LLEN", "list"));
        }
    }

    @Test
    @Full
    void threeRegionsOutliveTheRecoveryOfOne(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = new OperatedNodes(folder.resolve("east"), NAMESPACES).form(1, "");
                OperatedNodes north = new OperatedNodes(folder.resolve("north"), NAMESPACES).form(1, "");
                OperatedNodes west = new OperatedNodes(folder.resolve("west"), NAMESPACES).form(3, "")) {
            awaitReply(east, "1", "INCR", "visits");
            awaitReply(east, "OK", "SET", "old", "1");
            link(west, "east", urlOf(east));
            link(east, "west", urlOf(west));
            awaitLinks(west, 1, LinkStatus.UP);
            link(north, "east", urlOf(east));
            link(north, "west", urlOf(west));
            link(east, "north", urlOf(north));
            link(west, "north", urlOf(north));
            awaitLinks(north, 1, LinkStatus.UP);
            assertEquals("\"1\"", north.ask(1, "GET", "old"));
            north.ask(1, "INCRBY", "visits", "10");
            west.ask(2, "INCRBY", "visits", "100");
            for (OperatedNodes region : List.of(east, north, west)) {
                awaitReply(region, "\"111\"", "GET", "visits");
            }
            await(
                    "the regions agree",
                    () -> north.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);

            west.stop(2, 3);
            west.wipe(2);
            west.wipe(3);
            west.start(2, 3);
            west.awaitSaid(2, "blank");
            west.awaitSaid(3, "blank");
            await(
                    "the loss is known",
                    () -> west.recover(1, "--nodes n1").output().contains("add --accept-loss"));
            var recovered = CompletableFuture.supplyAsync(
                    () -> west.recover(1, "--nodes n1 --accept-loss"), Thread::startVirtualThread);
            west.restartInPlaceOfLost(2);
            west.restartInPlaceOfLost(3);
            recovered.get().assertIs(0, "");
            for (OperatedNodes region : List.of(east, north, west)) {
                awaitValue(
                        "the cause",
                        () -> region.status(1).output(),
                        output -> output.contains("has run murmur recover"));
            }
            awaitReply(west, "OK", "SET", "late", "1");
            assertEquals("1", east.ask(1, "DEL", "old"));
            for (OperatedNodes region : List.of(east, north)) {
                region.plan(1, "unlink west").assertIs(0, "never returns");
                region.plan(1, "commit").assertIs(0, "");
            }

            awaitReply(north, "nil", "GET", "old");
            await("the delete is purged", () -> tombstonesOf(north) == 0 && tombstonesOf(east) == 0);
            assertEquals("\"1\"", west.ask(1, "GET", "old"));
            for (OperatedNodes region : List.of(east, north)) {
                assertEquals("[nil, nil, \"111\"]", region.ask(1, "MGET", "old", "late", "visits"));
            }
        }
    }

    @Test
    @Full
    void refusalsNameTheirCause(@TempDir Path folder) throws Exception {
        String users = """
            murmur.access.users {
            link { password = secret, rules = "allkeys +kv.link" }
            reader { password = secret, rules = "allkeys +@read" }
            }
            """;
        try (OperatedNodes first = new OperatedNodes(folder.resolve("first"), NAMESPACES + users).form(1, "");
                OperatedNodes second = new OperatedNodes(
                                folder.resolve("second"),
                                NAMESPACES + "murmur.namespaces.passive.conflict = last-writer")
                        .form(1, "murmur.links { user = link, password = secret }");
                OperatedNodes third = new OperatedNodes(folder.resolve("third"), NAMESPACES)
                        .form(1, "murmur.links { user = link, password = wrong }")) {
            for (OperatedNodes region : List.of(first, second, third)) {
                region.awaitFeature("runs");
            }
            first.plan(1, "link west 127.0.0.1:1").assertIs(1, "rediss://HOST:PORT");
            first.plan(1, "link west redis://link:secret@127.0.0.1:1").assertIs(1, "must not contain a password");
            first.plan(1, "link west redis://127.0.0.1:" + first.port(5)).assertIs(1, "nothing accepts connections");
            first.plan(1, "link west " + urlOf(first)).assertIs(1, "this cluster itself");
            first.plan(1, "unlink west").assertIs(1, "there is no link west");
            third.plan(1, "link east " + urlOf(first)).assertIs(1, "has refused murmur.links.user");
            second.plan(1, "link east " + urlOf(first))
                    .assertIs(1, "only this cluster has the namespace passive (leaderless, conflict = last-writer)");

            awaitReply(first, "OK", "SET", "a", "1");
            awaitReply(third, "OK", "SET", "b", "1");
            first.plan(1, "link west " + urlOf(third)).assertIs(1, "both this cluster and west have leaderless data");
            assertEquals(List.of(), first.node(1).view().links());
            try (RawClient client = first.connect(1)) {
                assertEquals("OK", client.ask("AUTH", "reader", "secret"));
                assertTrue(client.ask("KV.LINK", "HELLO", "0").contains("NOPERM"));
                assertEquals("OK", client.ask("AUTH", "link", "secret"));
                assertTrue(client.ask("GET", "a").contains("NOPERM"));
                assertTrue(client.ask("KV.LINK", "DATA", "not a stream").contains("link"));
            }
        }
    }
}
