package io.murmur.node;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.rebuild.RebuildRegionCommand;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `murmur rebuild-region` against complete nodes in this process.
@Execution(ExecutionMode.CONCURRENT)
final class RebuildRegionTest {

    private static final String NAMESPACES = """
        murmur.namespaces { default.protocol = active, raft.protocol = raft, paxos.protocol = paxos }
        """;

    private static String urlOf(OperatedNodes region) {
        return "redis://127.0.0.1:" + region.plainPort(1);
    }

    private static OperatedNodes region(Path folder, String name, int nodes) throws Exception {
        OperatedNodes region = new OperatedNodes(folder.resolve(name), NAMESPACES)
                .keepingPorts()
                .form(nodes, "");
        await(
                "links are supported",
                () -> !region.plan(1, "unlink none").output().contains("upgrade all"));
        return region;
    }

    private static void commit(OperatedNodes region, String change) {
        region.plan(1, change).assertIs(0, "");
        region.plan(1, "commit").assertIs(0, "");
    }

    private static void link(OperatedNodes old, String oldName, OperatedNodes added, String addedName) {
        commit(added, "link " + oldName + " " + urlOf(old));
        commit(old, "link " + addedName + " " + urlOf(added));
        awaitLinks(added, LinkStatus.UP);
    }

    /// Sets a key to 1 in east, and then lets west copy it.
    private static void linkWithKey(OperatedNodes east, OperatedNodes west, String key) {
        awaitReply(east, 1, "OK", "SET", key, "1");
        link(east, "east", west, "west");
    }

    private static void awaitLinks(OperatedNodes region, String state) {
        awaitValue(
                "the links are " + state,
                () -> region.node(1).view().links(),
                links -> !links.isEmpty()
                        && links.stream().allMatch(link -> link.state().equals(state)));
    }

    private static void awaitReply(OperatedNodes region, int node, String reply, String... command) {
        awaitValue(String.join(" ", command), () -> region.ask(node, command), reply::equals);
    }

    private static OperatedNodes.Ended run(OperatedNodes region, String line) {
        return region.run(new RebuildRegionCommand(Map.of()), 1, line.contains("--wait") ? line : line + " --wait 60");
    }

    private static CompletableFuture<OperatedNodes.Ended> start(OperatedNodes region, String line) {
        return CompletableFuture.supplyAsync(() -> run(region, line), Thread::startVirtualThread);
    }

    /// Runs the command, and starts the nodes again as their launchers would.
    private static OperatedNodes.Ended rebuild(OperatedNodes region, String line, int... running) throws Exception {
        var command = start(region, line);
        List<CompletableFuture<Void>> restarts = new ArrayList<>();
        for (int node : running) {
            restarts.add(CompletableFuture.runAsync(() -> restart(region, node), Thread::startVirtualThread));
        }
        OperatedNodes.Ended ended = command.get();
        assertTrue(ended.output().contains("Discarding."), ended.output());
        restarts.forEach(CompletableFuture::join);
        return ended;
    }

    private static void restart(OperatedNodes region, int node) {
        try {
            region.restartInPlaceOfLost(node);
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    private static void awaitAgreement(OperatedNodes region) {
        await(
                "the regions agree",
                () -> region.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);
    }

    private static void awaitPurge(OperatedNodes region) {
        await(
                "the deletes are purged",
                () -> Objects.requireNonNull(region.node(1).view().sizes()).tombstones() == 0);
    }

    @Test
    @Full
    void restoredRegionReturnsWithItsConsensusDataAndWithoutItsOldKeys(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = region(folder, "east", 1);
                OperatedNodes west = region(folder, "west", 3)) {
            linkWithKey(east, west, "deleted");
            awaitReply(west, 1, "OK", "SET", "raft:local", "1");
            awaitReply(west, 1, "OK", "SET", "paxos:local", "1");
            assertEquals("OK", west.ask(1, "ACL", "SETUSER", "local"));
            assertEquals("1", west.ask(1, "INCR", "counter"));
            awaitAgreement(west);

            west.stop(1, 2, 3);
            for (int node = 1; node <= 3; node++) {
                west.copyData(node, folder.resolve("copy" + node));
            }
            west.start(1, 2, 3);
            west.awaitInTouch(1, 2, 3);
            assertEquals("1", east.ask(1, "DEL", "deleted"));
            assertEquals("11", west.ask(1, "INCRBY", "counter", "10"));
            awaitReply(east, 1, "\"11\"", "GET", "counter");
            awaitPurge(east);
            west.stop(1, 2, 3);
            for (int node = 1; node <= 3; node++) {
                west.restore(node, folder.resolve("copy" + node));
            }
            west.start(1, 2, 3);
            west.awaitInTouch(1, 2, 3);
            assertEquals("OK", west.ask(1, "SET", "late", "1"));
            awaitValue(
                    "west is refused", () -> run(east, "--from west").output(), text -> text.contains("has gone back"));

            run(west, "--from east").assertIs(1, "Nothing was done");
            Path occupied = Files.writeString(folder.resolve("occupied"), "");
            assertNotEquals(
                    0, run(west, "--from east --accept-loss --save " + occupied).exitCode());
            assertEquals("\"1\"", west.ask(1, "GET", "late"));

            west.stop(3);
            Path saved = folder.resolve("saved");
            rebuild(west, "--from east --accept-loss --save " + saved, 1, 2).assertIs(0, "is complete: 5 keys");
            assertEquals("[nil, nil, \"11\"]", west.ask(2, "MGET", "deleted", "late", "counter"));
            awaitReply(west, 2, "\"1\"", "GET", "raft:local");
            awaitReply(west, 2, "\"1\"", "GET", "paxos:local");
            assertTrue(west.ask(2, "ACL", "USERS").contains("local"));
            assertEquals("111", west.ask(1, "INCRBY", "counter", "100"));
            run(west, "--from east --accept-loss --json").assertIs(0, "discards nothing more");

            west.start(3);
            west.restartInPlaceOfLost(3);
            west.awaitInTouch(1, 2, 3);
            assertEquals("OK", east.ask(1, "SET", "purged", "1"));
            assertEquals("1", east.ask(1, "DEL", "purged"));
            awaitAgreement(east);
            awaitPurge(east);
            assertEquals("[nil, nil, \"111\"]", east.ask(1, "MGET", "deleted", "late", "counter"));
            sessionMoves(west, east);
            sessionMoves(east, west);

            // The stewards still decide, and the node that was down is a full member again.
            west.stop(2);
            awaitReply(west, 3, "\"1\"", "GET", "raft:local");
            commit(west, "unlink east");
        }
    }

    @Test
    @Full
    void recoveredRegionReturns(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = region(folder, "east", 1);
                OperatedNodes west = region(folder, "west", 2)) {
            linkWithKey(east, west, "old");
            awaitReply(west, 1, "OK", "SET", "raft:local", "1");

            west.stop(2);
            west.wipe(2);
            west.start(2);
            west.awaitSaid(2, "blank");
            await(
                    "the loss is known",
                    () -> west.recover(1, "--nodes n1").output().contains("add --accept-loss"));
            var recovered = CompletableFuture.supplyAsync(
                    () -> west.recover(1, "--nodes n1 --accept-loss"), Thread::startVirtualThread);
            west.restartInPlaceOfLost(2);
            recovered.get().assertIs(0, "");
            west.awaitInTouch(1, 2);
            awaitReply(west, 1, "OK", "SET", "late", "1");

            rebuild(west, "--from east --accept-loss --json", 1, 2).assertIs(0, "discardedKeys");
            assertEquals("[\"1\", nil]", west.ask(2, "MGET", "old", "late"));
            awaitReply(west, 2, "\"1\"", "GET", "raft:local");
        }
    }

    /// East has claimed west, but has not got the reply yet, when west begins to be rebuilt from east.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Full
    void oneOfTwoRegionsThatAreRebuiltFromEachOtherKeepsItsData(boolean isEastFirst, @TempDir Path folder)
            throws Exception {
        try (OperatedNodes east = region(folder, "east", 1);
                OperatedNodes west = region(folder, "west", 1);
                ClaimGate toEast = ClaimGate.holdingRequest(east.plainPort(1));
                ClaimGate toWest = ClaimGate.holdingReply(west.plainPort(1))) {
            linkWithKey(east, west, "old");
            var inEast = start(east, "--accept-loss --wait 0 --from west=" + toWest.url());
            toWest.awaitClaim();
            var inWest = start(west, "--accept-loss --wait 0 --from east=" + toEast.url());
            toEast.awaitClaim();

            (isEastFirst ? toWest : toEast).open();
            (isEastFirst ? inEast : inWest).get().assertIs(1, "Discarding.");
            restart(isEastFirst ? east : west, 1);
            (isEastFirst ? east : west).awaitInTouch(1);
            (isEastFirst ? toEast : toWest).open();
            (isEastFirst ? inWest : inEast).get().assertIs(1, "meanwhile, so nothing was discarded");

            awaitReply(east, 1, "\"1\"", "GET", "old");
            awaitReply(west, 1, "\"1\"", "GET", "old");
        }
    }

    private static void sessionMoves(OperatedNodes from, OperatedNodes to) throws Exception {
        try (RawClient origin = from.connect(1);
                RawClient moved = to.connect(1)) {
            assertEquals("OK", origin.ask("KV.SESSION", "BEGIN"));
            String count = origin.ask("INCR", "moved");
            String token = origin.ask("KV.SESSION", "TOKEN").replace("\"", "");
            assertEquals("OK", origin.ask("KV.SESSION", "BEGIN", token));
            awaitValue("the session begins", () -> moved.ask("KV.SESSION", "BEGIN", token), "OK"::equals);
            assertEquals('"' + count + '"', moved.ask("GET", "moved"));
        }
    }

    @Test
    @Full
    void unlinkedRegionAndEmptyReplacementJoinBothOtherRegions(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = region(folder, "east", 1);
                OperatedNodes north = region(folder, "north", 1);
                OperatedNodes west = region(folder, "west", 1)) {
            linkWithKey(east, west, "old");
            link(east, "east", north, "north");
            link(west, "west", north, "north");

            commit(east, "unlink west");
            assertEquals("OK", west.ask(1, "SET", "late", "1"));
            run(east, "--from west=" + urlOf(west)).assertIs(1, "was unlinked by this region");
            rebuild(west, "--from east --accept-loss --wait 0", 1).assertIs(1, "east has no link to this region");
            west.awaitInTouch(1);
            run(north, "--from west=" + urlOf(west)).assertIs(1, "still copying");
            commit(east, "link west " + urlOf(west));
            run(west, "--from east").assertIs(0, "its links are up");
            assertEquals("\"1\"", west.ask(1, "GET", "old"));
            assertEquals("OK", west.ask(1, "SET", "second", "1"));
            awaitAgreement(north);

            west.stop(1);
            west.wipe(1);
            west.start(1);
            west.awaitInTouch(1);
            run(west, "--from east").assertIs(1, "give its address too");
            rebuild(west, "--from north=" + urlOf(north), 1).assertIs(0, "its links are up");
            assertEquals(2, west.node(1).view().links().size());
            assertEquals("[\"1\", \"1\"]", west.ask(1, "MGET", "old", "second"));
            assertEquals("1", west.ask(1, "DEL", "second"));
            awaitReply(east, 1, "nil", "GET", "second");
            awaitPurge(east);
        }
    }

    @Test
    @Full
    void regionThatHasNeverHadAKeyIsLinkedAgainAfterAnUnlink(@TempDir Path folder) throws Exception {
        try (OperatedNodes east = region(folder, "east", 1);
                OperatedNodes west = region(folder, "west", 1)) {
            awaitReply(east, 1, "OK", "SET", "old", "1");
            commit(west, "link east " + urlOf(east));
            commit(west, "unlink east");
            commit(east, "link west " + urlOf(west));
            commit(east, "unlink west");

            link(east, "east", west, "west");
            assertEquals("\"1\"", west.ask(1, "GET", "old"));
        }
    }
}
