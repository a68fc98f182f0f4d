package io.murmur.sim.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The simulated disk of a node. It holds the rows and state of the last checkpoint, and the records written since. A
/// crash keeps a random prefix of the unsynced records.
final class RaftDisk {

    private final SplittableRandom random;
    private final List<byte[]> synced = new ArrayList<>();
    private final List<byte[]> unsynced = new ArrayList<>();
    private Checkpoint settled = Checkpoint.empty(true);
    private TreeMap<Key, Row> settledRows = new TreeMap<>();
    private @Nullable Backup backup;
    private long suspensions;
    private boolean hasReplica = true;

    RaftDisk(SplittableRandom random) {
        this.random = random;
    }

    void write(RaftRecord record) {
        BytesWriter out = new BytesWriter(64);
        RaftFormat.write(record, out);
        unsynced.add(out.toByteArray());
    }

    int unsynced() {
        return unsynced.size();
    }

    /// Marks the first `count` unsynced records as durable.
    void sync(int count) {
        List<byte[]> done = unsynced.subList(0, count);
        synced.addAll(done);
        done.clear();
    }

    /// The content of the disk at an earlier time.
    private record Backup(List<byte[]> synced, Checkpoint settled, TreeMap<Key, Row> rows) {}

    /// Replaces the disk by a blank one, or restores it to an older state.
    ///
    /// @return whether the disk was restored to an older state
    boolean lose() {
        hasReplica = true;
        synced.clear();
        unsynced.clear();
        Backup kept = backup;
        if (kept != null && random.nextBoolean()) {
            synced.addAll(kept.synced());
            settled = kept.settled();
            settledRows = new TreeMap<>(kept.rows());
            write(new RaftRecord.Suspended(++suspensions));
            sync(1);
            return true;
        }
        reset(Checkpoint.empty(false));
        return false;
    }

    /// Deletes the replica.
    ///
    /// @param blank the state of the new replica that replaces it; null if there is none
    void reset(@Nullable Checkpoint blank) {
        synced.clear();
        unsynced.clear();
        settledRows = new TreeMap<>();
        settled = blank == null ? settled : blank;
        hasReplica = blank != null;
    }

    boolean hasReplica() {
        return hasReplica;
    }

    void crash() {
        sync(random.nextInt(unsynced.size() + 1));
        unsynced.clear();
    }

    /// Stores the rows, and drops a prefix of the records that have become unnecessary.
    ///
    /// @param backedUp called if a backup is taken
    void settle(Checkpoint state, SortedMap<Key, Row> rows, Runnable backedUp) {
        settled = state;
        settledRows = new TreeMap<>(rows);
        int dropped = 0;
        while (dropped < synced.size() && isSettled(read(synced.get(dropped)))) {
            dropped++;
        }
        synced.subList(0, random.nextInt(dropped + 1)).clear();
        if (random.nextInt(8) == 0) {
            backup = new Backup(List.copyOf(synced), settled, new TreeMap<>(settledRows));
            backedUp.run();
        }
    }

    private boolean isSettled(RaftRecord record) {
        return switch (record) {
            case RaftRecord.Ballot _ -> true;
            case RaftRecord.Entries(var entries) -> entries.getLast().index() <= settled.index();
            case RaftRecord.SnapshotInstalled(var index, _, _) -> index <= settled.index();
            case RaftRecord.Suspended _, RaftRecord.Reinstated _, RaftRecord.EarlySnapshot _ -> true;
        };
    }

    private static RaftRecord read(byte[] bytes) {
        return RaftFormat.readRecord(new BytesReader(bytes));
    }

    void overwrite(KeyedRow row) {
        settledRows.put(row.key(), row.row());
    }

    Checkpoint settled() {
        return settled;
    }

    NavigableMap<Key, Row> rows() {
        return new TreeMap<>(settledRows);
    }

    LogState replay(Safeguards safeguards) {
        LogState log = settled.toLogState(safeguards);
        synced.forEach(record -> log.apply(read(record)));
        return log;
    }
}
