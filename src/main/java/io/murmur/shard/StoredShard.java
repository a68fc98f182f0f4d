package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.Checkpoint;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.Replicas;
import io.murmur.log.Log;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a shard finds on its disk when it starts: the settled rows, and the log that is replayed behind them.
final class StoredShard {

    /// A replica as it was.
    record StoredGroup(Checkpoint settled, LogState log, EntryPlaces places) {

        static StoredGroup of(Checkpoint settled, ShardSettings settings) {
            return new StoredGroup(settled, settled.log(settings.raft().safeguards()), new EntryPlaces());
        }
    }

    private static final long NOBODY = 0;

    final StoredRows rows;
    final Log log;
    final TreeMap<Integer, StoredGroup> partitions = new TreeMap<>();

    private final Map<Integer, Long> firstRecords = new TreeMap<>();

    /// @param all the replicas of all groups
    /// @param disk whose data it is
    StoredShard(
            Path folder,
            ShardSettings settings,
            NodeId self,
            SortedMap<Integer, Replicas> all,
            NodeDisk disk,
            Log.Listener listener)
            throws IOException {
        rows = new StoredRows(folder.resolve(RowFiles.ROWS), settings.cacheBytes() / 2, settings.bufferBytes());
        try {
            long owner = rows.incarnation();
            if (owner == NOBODY) {
                if (Files.exists(folder.resolve("log"))) {
                    throw new IOException("the rows in " + folder + " are missing, though their log is there");
                }
                begin(self, all, disk);
            }
            // The map may have changed while the process ended.
            SortedMap<Integer, @Nullable Checkpoint> reset = new TreeMap<>();
            all.forEach((number, replicas) -> {
                Checkpoint settled = rows.state(number);
                if (replicas.has(self) == (settled == null)) {
                    reset.put(number, replicas.has(self) ? blank(self, replicas, !disk.hasLostData()) : null);
                } else if (settled != null) {
                    partitions.put(number, StoredGroup.of(settled, settings));
                    firstRecords.put(number, rows.firstRecord(number));
                }
            });
            log = Log.open(folder.resolve("log"), settings.log(), rows.knownRecord(), this::replay, listener);
            if (partitions.values().stream().anyMatch(one -> one.log().hasGap())) {
                log.close();
                throw new IOException("the log in " + folder + " lacks entries that its rows do not include");
            }
            if (!reset.isEmpty()) {
                rows.reset(reset, log.last() + 1);
                reset.values().removeIf(Objects::isNull);
                reset.forEach((number, blank) ->
                        partitions.put(number, StoredGroup.of(Objects.requireNonNull(blank), settings)));
            }
            if (owner != NOBODY && owner != disk.incarnation()) {
                if (!partitions.isEmpty()) {
                    suspendAll();
                }
                rows.belongTo(disk.incarnation());
            }
        } catch (UncheckedIOException unreadable) {
            rows.close();
            throw Objects.requireNonNull(unreadable.getCause());
        } catch (IOException | RuntimeException failed) {
            rows.close();
            throw failed;
        }
    }

    /// The state of a replica without rows. It takes part at once only if the group is as new as it is.
    static Checkpoint blank(NodeId self, Replicas replicas, boolean hasForgottenNothing) {
        return Checkpoint.nothing(hasForgottenNothing && replicas.voters().contains(self));
    }

    /// Written before anybody acts on it: whether a replica without rows is new can be told only now.
    private void begin(NodeId self, SortedMap<Integer, Replicas> all, NodeDisk disk) throws IOException {
        List<StoredRows.Changes> states = new ArrayList<>();
        all.forEach((number, replicas) -> {
            if (replicas.has(self)) {
                states.add(new StoredRows.Changes(
                        number, Collections.emptySortedMap(), blank(self, replicas, disk.isWhole())));
            }
        });
        rows.write(states, 0);
        rows.flush();
        rows.followRecords(disk.earlierRecords());
        rows.belongTo(disk.incarnation());
    }

    private void replay(long number, ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        BytesReader in = new BytesReader(copy);
        while (!in.isAtEnd()) {
            int partition = in.count(Integer.MAX_VALUE);
            RaftRecord written = RaftFormat.readRecord(in);
            StoredGroup stored = partitions.get(partition);
            if (stored != null && number >= firstRecords.getOrDefault(partition, 0L)) {
                stored.log().apply(written);
                stored.places().note(written, number);
            }
        }
    }

    /// The disk was put back to an older state, or lost other data of its node.
    private void suspendAll() throws IOException {
        BytesWriter record = new BytesWriter(1 << 10);
        partitions.forEach((number, stored) -> {
            RaftRecord suspended =
                    new RaftRecord.Suspended(stored.log().membership().suspensions() + 1);
            RaftFormat.write(suspended, record.varint(number));
            stored.log().apply(suspended);
        });
        log.append(ByteBuffer.wrap(record.toByteArray()));
        log.sync();
    }

    void close() throws IOException {
        try (rows) {
            log.close();
        }
    }
}
