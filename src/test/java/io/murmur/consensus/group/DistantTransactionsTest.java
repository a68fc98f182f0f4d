package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests, in virtual time, transactions that conflict with each other while their nodes are far apart.
final class DistantTransactionsTest {

    /// The round trips between Virginia, Ohio, Oregon, Ireland and Frankfurt. Ohio leads both groups.
    private static final int[][] FIVE_SITES = {
        {0, 11, 73, 71, 86}, {11, 0, 49, 85, 96}, {73, 49, 0, 127, 158}, {71, 85, 127, 0, 24}, {86, 96, 158, 24, 0}
    };

    /// A round from Frankfurt takes the round trip to Ohio, and Ohio's round trip to its majority.
    private static final int ROUND_MILLIS = 96 + 49 + 2 * DistantNode.SYNC_MILLIS;

    private static final List<Key> KEYS = List.of(Key.of("a"), Key.of("b"));
    private static final Request WRITE = Request.of("MSET", "a", "v", "b", "v");

    private final World world = new World(1);
    private final List<DistantNode> first = DistantNode.group(world, FIVE_SITES, 1, 0, 2, 3, 4);
    private final List<DistantNode> second = DistantNode.group(world, FIVE_SITES, 1, 0, 2, 3, 4);
    private final DistantCoordinator frankfurt =
            new DistantCoordinator(world, List.of(first.getLast(), second.getLast()));
    private final List<Reply> replies = new ArrayList<>();

    @BeforeEach
    void elect() {
        first.get(1).call(_ -> {}, "SET", "a", "v");
        second.get(1).call(_ -> {}, "SET", "b", "v");
        pass(2_000);
    }

    private void pass(int millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    /// Each transaction holds the key of the first group for two rounds. An attempt that has met a conflict there must
    /// not also queue in the second group, where it would hold the other key for a round.
    @Test
    void passesHotKeysOnEveryTwoRounds() {
        int count = 8;
        for (int i = 0; i < count; i++) {
            frankfurt.submit(CommitProtocol.THREE_PHASE, WRITE, KEYS, replies::add);
        }
        pass((2 * count + 1) * ROUND_MILLIS);
        assertEquals(Collections.nCopies(count, Replies.OK), replies);
    }

    /// The first transaction still has its lock in the second group when its client sends the next one. That one
    /// keeps its lock in the first group, and needs only one more round.
    @Test
    void continuesAttemptAfterConflictInLastGroup() {
        frankfurt.submit(
                CommitProtocol.TWO_PHASE,
                WRITE,
                KEYS,
                _ -> frankfurt.submit(CommitProtocol.TWO_PHASE, WRITE, KEYS, replies::add));
        pass(3 * ROUND_MILLIS);
        assertEquals(List.of(Replies.OK), replies);
    }
}
