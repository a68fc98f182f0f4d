package io.murmur.shard.health;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.CorruptRows;
import io.murmur.shard.Shard;
import io.murmur.shard.ShardWorkload;
import io.murmur.shard.ThreeShards;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.peers.DiskStates;
import io.murmur.storage.Directories;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Reclaimable;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.RowScrub;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests three nodes whose disks fill up or return corrupt data.
@Execution(ExecutionMode.CONCURRENT)
final class DiskWatchTest {

    private static final int STEPS = 100;

    @AutoClose
    private final ThreeShards shards;

    DiskWatchTest(@TempDir Path folder) {
        shards = new ThreeShards(folder);
        ShardWorkload.run(shards, 0, 0, STEPS);
    }

    @AfterEach
    void nothingFailed() {
        assertEquals(List.of(), shards.failures);
    }

    private void awaitState(int of, DiskStates.State state) {
        for (int place = 0; place < 3; place++) {
            shards.await(place, shard -> shard.peers.disks.stateOf(shards.nodeAt(of)) == state);
        }
    }

    /// Checks that the first node has all rows and forms a majority with one other node.
    private void assertFirstIsWhole(int steps) {
        List<ComparedReplicas> found = awaitValue(
                "the first node is compared",
                () -> shards.compare(1, true, 0, 1, 2, 3),
                all -> all.stream().allMatch(one -> one.stateOf(shards.nodeAt(0)) == ComparedReplicas.State.COMPARED));
        found.forEach(one -> assertEquals(List.of(), one.differing()));
        shards.kill(1);
        ShardWorkload.assertHolds(shards, 0, steps);
    }

    @Test
    void startedShardReportsFullDiskUntilSpaceIsFreed() {
        shards.setRoom(0, FreeSpace.NONE);
        shards.watchDisk(0);
        shards.await(0, shard -> "waits for free disk space".equals(shard.startObstacle()));
        shards.setRoom(0, FreeSpace.RESERVE);
        shards.await(0, shard -> shard.startObstacle() == null);
        shards.setRoom(0, FreeSpace.NONE);
        awaitState(0, DiskStates.State.FULL);
        shards.await(0, shard -> shard.startObstacle() == null);
    }

    @Test
    void leaderWithFullDiskLetsOthersLeadAndReturns() {
        shards.watchDisk(0);
        shards.setRoom(0, FreeSpace.NONE);
        ShardWorkload.run(shards, 1, STEPS, 2 * STEPS);
        awaitState(0, DiskStates.State.FULL);
        ShardWorkload.run(shards, 0, 2 * STEPS, 3 * STEPS);
        shards.setRoom(0, FreeSpace.ENOUGH);
        awaitState(0, DiskStates.State.FINE);
        assertFirstIsWhole(3 * STEPS);
    }

    @Test
    @Full
    void logReusesSegmentsWhenDiskIsFull() {
        shards.setRoomForSegments(0, false);
        // Small records fill the log long before the rows are worth a flush.
        for (int i = 1; i <= 1_200; i++) {
            assertEquals(new Reply.Int(i), shards.ask(0, 0, 1, "INCR", "small").join());
        }
        awaitState(0, DiskStates.State.FINE);
        shards.setRoomForSegments(0, true);
        assertFirstIsWhole(STEPS);
    }

    @Test
    void refusesOnlyWritesWhileMostDisksAreDownToTheirReserve() {
        shards.watchDisk(2);
        for (int place = 0; place < 2; place++) {
            shards.watchDisk(place);
            shards.setRoom(place, FreeSpace.RESERVE);
            awaitState(place, DiskStates.State.NEARLY_FULL);
        }
        for (int place = 0; place < 3; place++) {
            Reply refusal = shards.ask(place, 0, 1, "INCR", "count").join();
            assertEquals(
                    "DISKFULL", assertInstanceOf(Reply.Failure.class, refusal).code());
            assertEquals(
                    Reply.bulk("25"), shards.ask(place, 0, 1, "GET", "count").join());
        }
        Request read = Request.of("GET", "count");
        Request remembered = Sequenced.of(new byte[] {1}, 1, 0, List.of(read)).wrap(read);
        assertEquals(
                ShardClients.DISK_FULL,
                shards.ask(0, 0, 1, false, List.of(), remembered).join());
        shards.setRoom(1, FreeSpace.ENOUGH);
        awaitState(1, DiskStates.State.FINE);
        ShardWorkload.assertHolds(shards, 0, STEPS);
    }

    @Test
    void deletesWhileAllDisksAreDownToTheirReserveButNotBelow() {
        for (int place = 0; place < 3; place++) {
            shards.watchDisk(place);
            shards.setRoom(place, FreeSpace.RESERVE);
            awaitState(place, DiskStates.State.NEARLY_FULL);
        }
        assertEquals(new Reply.Int(1), shards.ask(0, 0, 1, "del", "count").join());
        for (int place = 0; place < 2; place++) {
            shards.setRoom(place, FreeSpace.NONE);
            awaitState(place, DiskStates.State.FULL);
        }
        assertEquals(ShardClients.DISK_FULL, shards.ask(2, 1, 1, "DEL", "count").join());
    }

    @Test
    void queuesDrainIntoTheReserveOnceAllLeadersCheckTheirWrites() {
        shards.ask(0, 0, 1, "RPUSH", "queue", "a", "b", "c").join();
        String[] move = {"RPOPLPUSH", "queue", "working"};
        shards.leadersCheckDiskRoom = false;
        for (int place = 0; place < 3; place++) {
            shards.watchDisk(place);
            shards.setRoom(place, FreeSpace.RESERVE_LOW);
            // Earlier releases would take an unknown state for a disk that is fine.
            awaitState(place, DiskStates.State.NEARLY_FULL);
        }
        assertEquals(ShardClients.DISK_FULL, shards.ask(1, 0, 1, move).join());

        shards.leadersCheckDiskRoom = true;
        awaitAllDisks(FreeSpace.RESERVE_LOW, DiskStates.State.RESERVE_LOW);
        assertEquals(ShardClients.DISK_FULL, shards.ask(1, 0, 1, move).join());
        assertEquals(Reply.bulk("c"), shards.ask(1, 0, 1, "RPOP", "queue").join());

        awaitAllDisks(FreeSpace.RESERVE, DiskStates.State.NEARLY_FULL);
        assertEquals(Reply.bulk("b"), shards.ask(1, 0, 1, move).join());
        Request push = Request.of("LPUSH", "queue", "d");
        assertEquals(
                ShardClients.DISK_FULL,
                shards.ask(1, 0, 1, true, List.of(), push).join());
    }

    private void awaitAllDisks(FreeSpace space, DiskStates.State state) {
        for (int place = 0; place < 3; place++) {
            shards.setRoom(place, space);
            awaitState(place, state);
        }
    }

    /// Restarts a node, so that it has no row in memory, and changes a byte of a value in its files.
    private void corrupt(int place) throws IOException {
        shards.await(
                place,
                shard -> shard.statistics().keys().values().stream()
                                .mapToLong(Long::longValue)
                                .sum()
                        >= STEPS);
        shards.kill(place);
        CorruptRows.change(shards.folderOf(place), ShardWorkload.valueOf(40));
        shards.start(place);
    }

    private Path aside(int place) {
        return RowFiles.setAsidePath(shards.folderOf(place));
    }

    private void awaitObstacle(int place, String words) {
        shards.await(
                place,
                shard -> shard.disk.isDamaged()
                        && Objects.requireNonNull(shard.disk.repair())
                                .lastObstacle()
                                .contains(words));
    }

    private void awaitReplaced() {
        shards.await(0, shard -> Files.exists(aside(0)) && !shard.disk.isDamaged());
    }

    @Test
    void scrubFindsUnreadDamageAndNodeRefetchesRows() throws IOException {
        RowScrub scrub = shards.watchDisk(0);
        shards.await(0, _ -> scrub.rows() > 3 * STEPS);
        assertEquals(0, scrub.damageCount());
        // Corrupt the tables repeatedly, because a running compaction may replace the files.
        shards.await(0, _ -> {
            if (scrub.damageCount() == 0) {
                assertDoesNotThrow(() -> CorruptRows.changeEveryTable(shards.folderOf(0)));
            }
            return scrub.damageCount() > 0;
        });
        awaitReplaced();
        assertEquals(1, scrub.damageCount());
        ShardWorkload.run(shards, 0, STEPS, 2 * STEPS);
        assertFirstIsWhole(2 * STEPS);
        long before = scrub.rows();
        shards.await(0, _ -> scrub.rows() > before);
    }

    /// A read of a corrupt row would stop all replicas of the node, although a majority may depend on them.
    @Test
    void followerWithCorruptRowsExecutesNoRuns() throws IOException {
        Files.createDirectory(aside(1));
        await("the intact follower executes a run", () -> executesRun(1));

        shards.on(1, shard -> shard.disk.reportDamage("a corrupt row"));

        // Runs pause for a moment after one has failed.
        shards.skip(TimeUnit.MILLISECONDS.toNanos(20));
        assertFalse(executesRun(1));
    }

    /// Returns whether a node that follows the first group executes a pipeline of reads itself.
    private boolean executesRun(int place) {
        Set<Thread> executing = ConcurrentHashMap.newKeySet();
        shards.whileExecuting = _ -> executing.add(Thread.currentThread());
        var get = new GroupOperation.Command(Request.of("GET", "count"));
        List<GroupRequest> reads = LongStream.range(1_000_000, 1_000_000 + ReadRun.READS_MIN)
                .mapToObj(id -> new GroupRequest(id, 1, 0, get))
                .toList();
        AtomicReference<Thread> own = new AtomicReference<>();
        shards.on(place, shard -> {
            own.set(Thread.currentThread());
            shard.call(new GroupId(0), reads, ReadMode.LINEARIZABLE, 20_000);
        });
        assertEquals(Reply.bulk("25"), shards.ask(place, 0, 1, "GET", "count").join());
        // A node that has executed the last read too is the leader for the moment.
        return executing.contains(own.get()) && executing.size() > 1;
    }

    /// RocksDB refuses all writes after such a compaction, so the next checkpoint finds the damage.
    @Test
    @Full
    void nodeRefetchesRowsAfterACompactionHasFailed() throws IOException {
        corrupt(0);
        AtomicReference<Reclaimable> rows = new AtomicReference<>();
        shards.on(0, shard -> rows.set(shard.space()));
        await("a compaction fails", () -> {
            // A deletion makes its file worth a compaction.
            shards.ask(1, 0, 1, "SET", "deleted", "v").join();
            shards.ask(1, 0, 1, "DEL", "deleted").join();
            try {
                var _ = rows.get().reclaim(_ -> true);
                return Files.exists(aside(0));
            } catch (IOException failure) {
                return Damage.describe(failure) != null;
            }
        });
        ShardWorkload.run(shards, 1, STEPS, STEPS + 8);
        awaitReplaced();
        assertFirstIsWhole(STEPS + 8);
    }

    @Test
    @Full
    void othersAnswerForCorruptRowAndEarlierDamageIsKept() throws IOException {
        Files.createDirectory(aside(0));
        corrupt(0);
        ShardWorkload.assertHolds(shards, 0, STEPS);
        awaitState(0, DiskStates.State.DAMAGED);
        awaitObstacle(0, "left from earlier damage");
        Files.delete(aside(0));
        awaitReplaced();
        assertFirstIsWhole(STEPS);
    }

    @Test
    @Full
    void keepsItsFilesWhileAnotherReplicaIsDown() throws IOException {
        shards.kill(2);
        corrupt(0);
        shards.watchDisk(0);
        awaitObstacle(0, "Start or reconnect their nodes");
        assertFalse(Files.exists(aside(0)));
        shards.start(2);
        // The node may have been behind when it was killed. It then cannot win an election, and must ask the others.
        shards.on(2, Shard::catchUpAfterStart);
        awaitReplaced();
        assertFirstIsWhole(STEPS);
    }

    @Test
    @Full
    void twoDamagedNodesKeepTheirFiles() throws IOException {
        shards.kill(2);
        corrupt(0);
        corrupt(1);
        shards.start(2);
        shards.watchDisk(0);
        awaitDistrust(0, 1);
        awaitDistrust(1, 0);
        assertFalse(Files.exists(aside(0)) || Files.exists(aside(1)));
    }

    /// Waits until a damaged node has refused to rely on another one. Usually a comparison shows the other's damage.
    /// But if the corrupt row has already stopped the other's replicas, they count as unavailable.
    private void awaitDistrust(int place, int other) {
        shards.await(place, shard -> {
            DamageRepair repair = shard.disk.repair();
            boolean hasStopped = shard.peers.disks.stateOf(shards.nodeAt(other)) == DiskStates.State.DAMAGED;
            return repair != null
                    && repair.lastObstacle().contains(hasStopped ? "are available" : "known to be intact");
        });
    }

    @Test
    @Full
    void keepsItsFilesWhileDamageHasStoppedAnotherNode() throws IOException {
        // Files from earlier damage keep the first node from repairing itself.
        Files.createDirectory(aside(0));
        corrupt(0);
        ShardWorkload.assertHolds(shards, 0, STEPS);
        awaitState(0, DiskStates.State.DAMAGED);
        shards.on(1, shard -> shard.disk.reportDamage("a corrupt row"));
        awaitObstacle(1, "are available");
        assertFalse(Files.exists(aside(1)));
    }

    /// The other nodes remember replies to the commands of the node's earlier process, which used the same numbers.
    @Test
    void servesItsOwnClientsAfterItsDiskWasLost() throws IOException {
        shards.kill(0);
        shards.loseDisk(0);
        shards.isWhole = false;
        shards.start(0);
        ShardWorkload.run(shards, 0, STEPS, STEPS + 8);
    }

    @Test
    void refusesLogWithoutRows() throws IOException {
        shards.kill(0);
        Directories.delete(shards.folderOf(0).resolve(RowFiles.ROWS));
        String refusal =
                assertThrows(CompletionException.class, () -> shards.start(0)).toString();
        assertTrue(refusal.contains("are missing, although their log exists"), refusal);
    }
}
