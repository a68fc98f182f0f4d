package io.murmur.shard.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.consensus.audit.ComparisonSettings;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.shard.ThreeShards;
import io.murmur.storage.Directories;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import io.murmur.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the repair of a row that no client writes, and the copies of replaced rows, on three nodes with real files.
final class RegularComparisonsTest {

    private static final int PARTITION = 1;
    private static final Key KEY = Key.of("k");
    private static final Item WRONG = Item.text(Value.of("wrong").bytes());

    @Test
    void repairsTheOddReplicaAndKeepsItsRows(@TempDir Path folder) throws IOException {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.mayCheckRows = true;
            shards.ask(0, PARTITION, 1, "SET", "k", "right").join();
            shards.spoil(0, PARTITION, KEY, new Row(WRONG, 1));
            for (int place = 0; place < 3; place++) {
                shards.on(place, shard -> shard.compareRegularly(new ComparisonSettings(1_000, 1L << 30)));
            }
            awaitEqual(shards);

            assertEquals(
                    Reply.bulk("right"), shards.ask(0, PARTITION, 1, "GET", "k").join());
            assertEquals(WRONG, keptItem(shards));
        }
    }

    @Test
    void keepsTheLatestRowsOfAReplicaThatRecoverDiscards(@TempDir Path folder) throws IOException {
        try (ThreeShards shards = new ThreeShards(folder)) {
            // Without regular checkpoints, the row is only in memory and in the log.
            shards.restartAll(3_600_000);
            shards.ask(0, PARTITION, 1, "SET", "k", "right").join();
            awaitEqual(shards);

            discardFirstReplica(shards);

            assertEquals(Item.text(Value.of("right").bytes()), keptItem(shards));
        }
    }

    /// A node that counts as rebuilt ends its part in a recovery, and its blank replica then never votes.
    @Test
    void aNodeIsNotRebuiltWhileItsDiscardedReplicaIsBlank(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.ask(0, PARTITION, 1, "SET", "k", "right").join();
            awaitEqual(shards);
            shards.await(0, shard -> shard.startupCatchUp().isRebuilt());
            shards.kill(2);

            discardFirstReplica(shards);

            var isRebuilt = new CompletableFuture<Boolean>();
            shards.on(0, shard -> isRebuilt.complete(shard.startupCatchUp().isRebuilt()));
            assertFalse(isRebuilt.join());
        }
    }

    private static void awaitEqual(ThreeShards shards) {
        Await.await(
                "the replicas are equal",
                () -> shards.compare(1, true, PARTITION).getFirst().areAllEqual());
    }

    private static void discardFirstReplica(ThreeShards shards) {
        GroupId group = new GroupId(PARTITION);
        NodeId node = shards.nodeAt(0);
        var compared = new CompletableFuture<List<ComparedSurvivors>>();
        Set<NodeId> survivors = Set.of(node, shards.nodeAt(1));
        shards.on(1, shard -> shard.audit(audits -> audits.compareSurvivors(List.of(group), survivors, 1, compared)));
        long generation = Objects.requireNonNull(
                        compared.join().getFirst().earlierEnds().get(node))
                .generation();

        var discarded = new CompletableFuture<List<Boolean>>();
        SortedMap<GroupId, SortedMap<NodeId, Long>> generations =
                new TreeMap<>(Map.of(group, new TreeMap<>(Map.of(node, generation))));
        shards.on(1, shard -> shard.audit(audits -> audits.discard(generations, discarded)));
        assertEquals(List.of(true), discarded.join());
    }

    /// Returns the item in the only copy of the first node.
    private static Item keptItem(ThreeShards shards) throws IOException {
        List<Path> copies = Directories.listEntries(shards.folderOf(0).resolve(RowFiles.REPLACED));
        assertEquals(1, copies.size());
        try (StoredRows copy = new RocksRows(copies.getFirst(), 1 << 20, 1 << 19)) {
            return Objects.requireNonNull(copy.find(new GroupId(PARTITION), KEY))
                    .item();
        }
    }
}
