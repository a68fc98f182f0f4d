package io.murmur.actor.replica;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.storage.ObjectTable;
import io.murmur.storage.tables.RowHashes;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads objects from the table. Reads may block. Not thread-safe.
final class ObjectLoader {

    private static final Logger LOG = LoggerFactory.getLogger(ObjectLoader.class);

    /// The maximum number of damaged keys that are logged. Each key is logged only once, so that a busy key does
    /// not fill the log.
    private static final int LOGGED_KEYS_MAX = 1_000;

    private final ObjectTable table;
    private final ObjectDecoder decoder = new ObjectDecoder();
    private final RowHashes hashes = new RowHashes();
    private final ReplicaStatistics statistics;
    private final Consumer<ReplicaNotice.RowDamaged> listener;
    private final Set<Key> loggedKeys = new HashSet<>();

    /// Creates a loader.
    ///
    /// @param listener called for each damaged row, every time it is read
    ObjectLoader(ObjectTable table, ReplicaStatistics statistics, Consumer<ReplicaNotice.RowDamaged> listener) {
        this.table = table;
        this.statistics = statistics;
        this.listener = listener;
    }

    /// Returns the durable object of `key`. Returns [StoredObject#ABSENT] if there is none, and null if it is
    /// damaged.
    @Nullable
    StoredObject load(int partition, Key key) {
        try {
            return table.decoded(partition, key, decoder);
        } catch (IOException | MalformedBytes corrupt) {
            statistics.damaged();
            listener.accept(new ReplicaNotice.RowDamaged(partition, key));
            if (loggedKeys.size() < LOGGED_KEYS_MAX && loggedKeys.add(key)) {
                LOG.error(
                        "The stored object of key \"{}\" in partition {} is damaged and will not be served: {}."
                                + " It will be restored from the other replicas",
                        key,
                        partition,
                        corrupt.getMessage());
            }
            return null;
        }
    }

    /// Prepares the loads for a run.
    void prefetch(RunRequest run) {
        hashes.clear();
        for (int index = 0; index < run.size(); index++) {
            hashes.add(run.routingAt(index).partition(), run.keyHashAt(index));
        }
        table.prefetch(hashes);
    }

    /// Returns a small, intact object that is in memory, and otherwise null. Never waits for the disk.
    @Nullable
    StoredObject loadCached(int partition, Key key) {
        try {
            byte[] row = cachedRow(partition, key);
            return row == null ? null : decoder.apply(row);
        } catch (MalformedBytes _) {
            // `load` reports the damage.
            return null;
        }
    }

    /// Like [#loadCached], but does not decode the object or check it.
    byte @Nullable [] cachedRow(int partition, Key key) {
        try {
            return table.cachedObject(partition, key);
        } catch (IOException _) {
            return null;
        }
    }

    /// Returns true if memory alone proves that a key has no object.
    boolean isKnownAbsent(int partition, Key key) {
        try {
            return table.isKnownAbsent(partition, key);
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the damage in the rows of `key`, or null if the rows are consistent.
    ///
    /// @throws IOException if the dot index cannot be read
    Loaded.@Nullable Damage damageOf(int partition, Key key) throws IOException {
        IndexRow index = indexRow(table, partition, key);
        if (objectMatchesIndex(index, partition, key)) {
            return null;
        }
        // Evict the cached object. A restore is safe only if this replica acknowledges nothing based on the row in
        // the meantime.
        table.evict(partition, key);
        List<Dot> dots = table.dotsOf(partition, key);
        // The damage describes the lost object as far as the indexes know it: its digest, whether it had a value, and
        // its events.
        return index == null
                ? new Loaded.Damage(0, false, dots)
                : new Loaded.Damage(index.digest().content(), index.expiresAt() != IndexRow.DELETED_AT, dots);
    }

    /// Returns the first live event in the range that `request` wants to declare void, or null if there is none.
    ///
    /// @throws IOException if the dot index cannot be read
    Loaded.@Nullable Damage firstLiveEvent(ReplicaRequest.VoidVote request) throws IOException {
        var liveDots = table.dots(request.routing().partition(), request.actor(), request.from(), request.to(), 1);
        return liveDots.isEmpty()
                ? null
                : new Loaded.Damage(0, false, List.of(new Dot(request.actor(), liveDots.firstKey())));
    }

    private boolean objectMatchesIndex(@Nullable IndexRow index, int partition, Key key) {
        try {
            StoredObject object = table.uncached().decoded(partition, key, DataTypes::readObject);
            if (!object.isKnown() || index == null) {
                // The rows are consistent if both are missing.
                return !object.isKnown() && index == null;
            }
            return index.digest().content() == ObjectDigest.contentOf(object);
        } catch (IOException | MalformedBytes corrupt) {
            LOG.debug("The object of key \"{}\" cannot be read: {}", key, corrupt.getMessage());
            return false;
        }
    }

    /// Returns the index row of `key`, or null if the row is missing or cannot be read.
    @Nullable
    IndexRow indexRow(int partition, Key key) {
        return indexRow(table, partition, key);
    }

    static @Nullable IndexRow indexRow(ObjectTable table, int partition, Key key) {
        try {
            byte[] row = table.indexRow(partition, key);
            return row == null ? null : IndexRow.decode(row);
        } catch (IOException | MalformedBytes corrupt) {
            LOG.debug("The index row of key \"{}\" cannot be read: {}", key, corrupt.getMessage());
            return null;
        }
    }
}
