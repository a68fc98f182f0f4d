package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests adding and removing replicas, with real logs and rows. Initially the nodes 0 and 1 have the group.
final class MovedReplicaTest {

    private static final int PARTITION = 0;

    @TempDir
    private Path folder = Path.of("");

    private ThreeShards shards;
    private List<NodeId> whole;
    private long epoch = 1;

    @BeforeEach
    void open() {
        shards = new ThreeShards(folder, 2);
        whole = List.of(shards.nodeAt(0), shards.nodeAt(1));
        ask("MSET", "kept", "old", "changed", "old", "deleted", "old");
    }

    @AfterEach
    void close() {
        shards.close();
        assertEquals(List.of(), shards.failures);
    }

    private Reply ask(String... command) {
        return shards.ask(0, PARTITION, 1, command).join();
    }

    /// Begins a stage, and waits until a node has caught up in it.
    private void stage(int catchingUp, @Nullable NodeId joining, @Nullable NodeId leaving, boolean isJoint) {
        shards.follow(PARTITION, new Replicas(++epoch, whole, joining, leaving, isJoint));
        awaitCaughtUp(catchingUp);
    }

    private void awaitCaughtUp(int place) {
        shards.await(place, shard -> {
            shard.catchUp(List.of(new GroupId(PARTITION)));
            return shard.hasCaughtUp(new GroupId(PARTITION), epoch);
        });
    }

    private void settle(Integer... places) {
        whole = Stream.of(places).map(shards::nodeAt).toList();
        shards.follow(PARTITION, new Replicas(++epoch, whole, null, null, false));
    }

    private void change() {
        assertEquals(Replies.OK, ask("SET", "changed", "new"));
        assertEquals(Reply.number(1), ask("DEL", "deleted"));
    }

    /// Hands the group to the node that is copying it, so that replies come from that node's rows.
    private void assertThirdNodeHasAllChanges() {
        stage(2, shards.nodeAt(2), shards.nodeAt(1), true);
        settle(2, 0);
        stage(2, null, shards.nodeAt(0), true);
        settle(2);
        shards.kill(2);
        shards.start(2);
        assertEquals(
                Reply.array(Reply.bulk("old"), Reply.bulk("new"), Replies.NULL),
                ask("MGET", "kept", "changed", "deleted"));
    }

    @Test
    void restoresNoRowsOfDroppedReplica() {
        stage(2, shards.nodeAt(2), null, false);
        stage(2, shards.nodeAt(2), null, true);
        settle(0, 1, 2);
        stage(0, null, shards.nodeAt(2), true);
        settle(0, 1);
        change();

        stage(2, shards.nodeAt(2), null, false);
        // The node's log still has records of its earlier replica.
        shards.restartAll(shards.checkpointMillis);
        awaitCaughtUp(2);
        assertThirdNodeHasAllChanges();
    }

    @Test
    void copiesAgainAfterMoveWasAbortedWhileNodeWasDown() {
        stage(2, shards.nodeAt(2), null, false);
        shards.kill(2);
        settle(0, 1);
        change();

        shards.start(2);
        stage(2, shards.nodeAt(2), null, false);
        assertThirdNodeHasAllChanges();
    }

    @Test
    void continuesIfNodeMissedBeingDroppedAndAddedAgain() {
        stage(2, shards.nodeAt(2), null, false);
        shards.kill(2);
        settle(0, 1);
        change();

        shards.follow(PARTITION, new Replicas(++epoch, whole, shards.nodeAt(2), null, false));
        shards.start(2);
        awaitCaughtUp(2);
        assertThirdNodeHasAllChanges();
    }
}
