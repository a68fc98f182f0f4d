package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.World;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts, in virtual time, how long the clients of a Raft group wait when its replicas are far apart.
final class DistantGroupTest {

    /// Node 1 is the nearest neighbour of both others.
    private static final int[][] CONTINENT = {{0, 11, 61}, {11, 0, 49}, {61, 49, 0}};

    /// Two of these links are longer than the resend interval.
    private static final int[][] GLOBE = {{0, 140, 300}, {140, 0, 220}, {300, 220, 0}};

    private final World world = new World(1);

    private void pass(int millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    private List<DistantNode> elected(int[][] links, int... order) {
        List<DistantNode> nodes = DistantNode.group(world, links, order);
        nodes.get(order[0]).call(_ -> {}, "SET", "key", "first");
        pass(4_000);
        assertTrue(nodes.get(order[0]).replica.isLeader());
        return nodes;
    }

    private List<Long> millisFromEachNode(List<DistantNode> nodes, String... command) {
        List<Long> millis = new ArrayList<>();
        for (DistantNode node : nodes) {
            node.call(millis::add, command);
            pass(1_000);
        }
        return millis;
    }

    /// Starts a new write every two milliseconds, so that a distant follower never has all entries.
    private void keepWriting(DistantNode node, LongConsumer done) {
        node.call(done, "INCR", "counter");
        world.after(2 * World.MILLI, () -> keepWriting(node, done));
    }

    @Test
    void writeTakesOneRoundTripToNearestNodeAndOneSync() {
        assertEquals(List.of(12L, 12L, 50L), millisFromEachNode(elected(CONTINENT, 1, 0, 2), "SET", "key", "value"));
    }

    @Test
    void readTakesOneRoundTripToNearestNode() {
        assertEquals(List.of(11L, 11L, 49L), millisFromEachNode(elected(CONTINENT, 1, 0, 2), "GET", "key"));
    }

    @Test
    void readOfKeyThatIsBeingWrittenWaitsAtMostOneSyncLonger() {
        List<DistantNode> nodes = elected(CONTINENT, 1, 0, 2);
        keepWriting(nodes.get(1), _ -> {});
        LongSummaryStatistics millis = new LongSummaryStatistics();
        nodes.get(2).call(millis, "GET", "counter");
        pass(100);
        assertEquals(1, millis.getCount());
        assertTrue(millis.getMax() <= 49 + DistantNode.SYNC_MILLIS, millis::toString);
    }

    @Test
    void distantFollowerLearnsCommitIndexWithoutFurtherCommands() {
        List<DistantNode> nodes = elected(CONTINENT, 1, 0, 2);
        nodes.get(1).call(_ -> {}, "SET", "key", "value");
        pass(12 + 25);
        assertEquals(
                nodes.get(1).replica.log().lastIndex(),
                nodes.get(2).replica.log().commitIndex());
    }

    @Test
    void handsOverUnderLoadAcrossTheLongestLink() {
        handsOverUnderLoadInOneElection(0, 2);
    }

    @Full
    @ParameterizedTest
    @CsvSource({"0,1", "1,0", "1,2", "2,0", "2,1"})
    void handsOverUnderLoadInOneElection(int from, int to) {
        int third = 3 - from - to;
        List<DistantNode> nodes = elected(GLOBE, from, third, to);
        long term = nodes.get(from).replica.log().term();
        LongSummaryStatistics millis = new LongSummaryStatistics();
        nodes.forEach(node -> keepWriting(node, millis));
        pass(1_000);

        nodes.forEach(node -> node.prefer(to, from, third));
        pass(4_000);

        assertTrue(nodes.get(to).replica.isLeader());
        assertEquals(term + 1, nodes.get(to).replica.log().term());
        assertEquals(0, nodes.stream().mapToInt(node -> node.failures).sum());
        // The pause takes two round trips, the election one, and the redirected command up to three.
        assertTrue(millis.getMax() <= 6 * 300, millis::toString);
    }

    @Test
    void idleLeaderHandsOverAndCallersFollowAtOnce() {
        List<DistantNode> nodes = elected(CONTINENT, 2, 0, 1);
        nodes.forEach(node -> node.prefer(1, 0, 2));
        pass(1_000);
        assertEquals(List.of(11L, 11L, 49L), millisFromEachNode(nodes, "GET", "key"));
    }

    @Test
    void nextBestNodeLeadsUntilBestOneReturns() {
        List<DistantNode> nodes = elected(CONTINENT, 1, 0, 2);
        keepWriting(nodes.get(2), _ -> {});
        pass(500);

        nodes.get(1).isCutOff = true;
        pass(3_000);
        assertTrue(nodes.get(0).replica.isLeader());

        nodes.get(1).isCutOff = false;
        pass(3_000);
        assertEquals(
                List.of(false, true, false),
                nodes.stream().map(node -> node.replica.isLeader()).toList());
        assertEquals(0, nodes.get(2).failures);
    }

    @Test
    void leaderHandsOverToNextBestNodeWhileBestOneIsDown() {
        List<DistantNode> nodes = elected(CONTINENT, 2, 1, 0);
        nodes.get(1).isCutOff = true;
        nodes.forEach(node -> node.prefer(1, 0, 2));
        pass(1_000);
        assertTrue(nodes.get(0).replica.isLeader());
    }

    @Test
    void handoverWaitsForTheLifeCycleButAnElectionDoesNot() {
        List<DistantNode> nodes = elected(CONTINENT, 2, 0, 1);
        nodes.forEach(node -> node.delaysHandovers = true);
        nodes.forEach(node -> node.prefer(1, 0, 2));
        pass(3_000);
        assertTrue(nodes.get(2).replica.isLeader());

        nodes.get(2).delaysHandovers = false;
        pass(1_000);
        assertTrue(nodes.get(1).replica.isLeader());

        keepWriting(nodes.get(0), _ -> {});
        nodes.get(1).isCutOff = true;
        pass(3_000);
        assertTrue(nodes.get(0).replica.isLeader());
    }
}
