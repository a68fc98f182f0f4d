package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.commit.Decisions;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardDisk;
import io.murmur.shard.context.ShardSettings;
import io.murmur.storage.log.Log;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Opens and recovers the files of a shard at startup. It reads the last checkpoint of each replica, and replays the
/// log on top of these checkpoints.
final class StoredShard {

    /// The incarnation of a row store that has just been created.
    private static final long NO_INCARNATION = 0;

    final StoredRows rows;
    final Log log;
    final Decisions decisions;
    final SortedMap<GroupId, StoredGroup> groups = new TreeMap<>();

    private final Protocols protocols;
    private final Map<GroupId, Long> firstRecords = new TreeMap<>();

    /// Opens the files, and creates them if they do not exist.
    ///
    /// @param replicasByGroup the replicas of all groups
    /// @param nodeDisk the history of the data directory
    StoredShard(
            ShardDisk disk,
            ShardSettings settings,
            Protocols protocols,
            NodeId self,
            SortedMap<GroupId, Replicas> replicasByGroup,
            NodeDisk nodeDisk,
            Log.Listener listener)
            throws IOException {
        this.protocols = protocols;
        rows = disk.openRows(settings.cacheBytes() - settings.rowCacheBytes(), settings.bufferBytes());
        try {
            long storedIncarnation = rows.incarnation();
            if (storedIncarnation == NO_INCARNATION) {
                if (disk.hasLog()) {
                    throw new IOException("the rows in " + disk.path() + " are missing, although their log exists");
                }
                initialize(self, replicasByGroup, nodeDisk);
            }
            // The partition map may have changed while the process was down, so create and delete replicas to match
            // it.
            SortedMap<GroupId, StoredRows.@Nullable State> statesToReset = new TreeMap<>();
            replicasByGroup.forEach((group, replicas) -> {
                byte[] checkpoint = rows.state(group);
                // The map and the disk disagree: the replica should exist and does not, or the other way round.
                if (replicas.includes(self) == (checkpoint == null)) {
                    statesToReset.put(
                            group,
                            replicas.includes(self)
                                    ? protocols.blank(group, self, replicas, !nodeDisk.hasLostData())
                                    : null);
                } else if (checkpoint != null) {
                    groups.put(group, protocols.of(group).restore(new BytesReader(checkpoint), settings));
                    firstRecords.put(group, rows.firstRecord(group));
                }
            });
            decisions = new Decisions(nodeDisk.incarnation(), rows.state(HostedCoordinator.DECISIONS));
            log = disk.openLog(settings.log(), rows.lastSyncedRecord(), this::replay, listener);
            if (groups.values().stream().anyMatch(StoredGroup::hasGap)) {
                log.close();
                throw new IOException("the log in " + disk.path() + " lacks entries that are not in the rows either");
            }
            if (!statesToReset.isEmpty()) {
                rows.reset(statesToReset, log.lastRecord() + 1);
                statesToReset.values().removeIf(Objects::isNull);
                statesToReset.forEach((group, blankState) ->
                        groups.put(group, protocols.restore(group, Objects.requireNonNull(blankState), settings)));
            }
            // Another incarnation means that the data directory has lost data since these rows were written.
            if (storedIncarnation != NO_INCARNATION && storedIncarnation != nodeDisk.incarnation()) {
                if (!groups.isEmpty()) {
                    suspendAll();
                }
                rows.setIncarnation(nodeDisk.incarnation());
            }
        } catch (UncheckedIOException unreadable) {
            rows.close();
            throw Objects.requireNonNull(unreadable.getCause());
        } catch (IOException | RuntimeException failure) {
            rows.close();
            throw failure;
        }
    }

    /// Initializes a new row store with blank checkpoints, before any replica starts. Only at this point is it known
    /// whether an empty replica is new or has lost its data.
    private void initialize(NodeId self, SortedMap<GroupId, Replicas> replicasByGroup, NodeDisk nodeDisk)
            throws IOException {
        List<StoredRows.Changes> states = new ArrayList<>();
        replicasByGroup.forEach((group, replicas) -> {
            if (replicas.includes(self)) {
                StoredRows.State blankState = protocols.blank(group, self, replicas, nodeDisk.isWhole());
                states.add(new StoredRows.Changes(group, Map.of(), blankState));
            }
        });
        rows.write(states, 0);
        rows.flush();
        rows.setEarlierRecords(nodeDisk.earlierRecords());
        rows.setIncarnation(nodeDisk.incarnation());
    }

    private void replay(long number, ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        LogRecords.read(copy, (group, kind, record) -> {
            StoredGroup stored = groups.get(group);
            if (kind == HostedCoordinator.KIND) {
                decisions.replay(record);
                return true;
            } else if (stored == null || number < firstRecords.getOrDefault(group, 0L)) {
                // Skip the records of a replica that was deleted, or that was created again after this record.
                return false;
            } else if (kind != protocols.of(group).kind()) {
                throw new MalformedBytes("group " + group + " has a log record of kind " + kind);
            }
            stored.replay(record, number);
            return true;
        });
    }

    /// Marks all replicas as possibly incomplete, because the disk was rolled back or has lost other data of the
    /// node.
    private void suspendAll() throws IOException {
        BytesWriter record = new BytesWriter(1 << 10);
        groups.forEach(
                (group, stored) -> LogRecords.write(group, protocols.of(group).kind(), stored.suspend(), record));
        log.append(ByteBuffer.wrap(record.toByteArray()));
        log.sync();
    }

    void close() throws IOException {
        try (rows) {
            log.close();
        }
    }
}
