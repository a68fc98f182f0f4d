package io.murmur.storage.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.Usage;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.Reclaimable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/// The checkpointed rows of all Raft and Paxos groups of a shard. [RocksRows] is the real implementation, and the
/// simulator has one in memory. Thread-safe.
public interface StoredRows extends Reclaimable, AutoCloseable {

    /// The protocol state that is stored together with the rows of a group. It may be encoded on another thread.
    @FunctionalInterface
    interface State {
        void writeTo(BytesWriter out);
    }

    /// The changed rows of a group. They may be read on another thread, until their write has ended.
    @FunctionalInterface
    interface ChangeSource {
        /// Visits each changed key once. A null row deletes the key's row. A write may call this several times, and is
        /// cheapest if the keys are sorted by database and then by hash.
        void forEach(BiConsumer<Key, @Nullable Row> action);
    }

    /// The changes that a checkpoint writes for one group.
    record Changes(GroupId group, ChangeSource rows, State state) {
        /// @param rows the changed rows. A null value deletes the row
        public Changes(GroupId group, Map<Key, @Nullable Row> rows, State state) {
            this(group, (ChangeSource) rows::forEach, state);
        }
    }

    /// A position in the expiry index, which is sorted by time and then by the bytes of the key.
    record ExpiryMark(long millis, Value key) {
        public static final ExpiryMark NEVER = at(Item.NEVER);

        /// Returns the position before all keys that expire at this time.
        public static ExpiryMark at(long millis) {
            return new ExpiryMark(millis, Value.EMPTY);
        }

        /// Returns the earlier of this position and the position before all keys that expire at `expiryMillis`.
        public ExpiryMark earlierOf(long expiryMillis) {
            return expiryMillis > millis || expiryMillis == Item.NEVER ? this : at(expiryMillis);
        }
    }

    /// The result of a search for expired keys.
    ///
    /// @param next the earliest expiry entry that may still be stored. The entries of `keys` count until these keys
    ///     are deleted
    /// @param hasMore whether the search found enough past expiry times that more are likely
    record ExpiredKeys(List<Key> keys, ExpiryMark next, boolean hasMore) {}

    /// The sizes of the databases of a group that have keys.
    record Estimate(Map<Integer, Usage> databases) {
        public long keys() {
            return databases.values().stream().mapToLong(Usage::keys).sum();
        }
    }

    /// The result of comparing an expiry entry with the row of its key.
    enum ExpiryStatus {
        /// The key expires at the time of the entry.
        DUE,
        /// The entry is stale: the key does not exist, or expires at another time.
        GONE,
        /// The row is about to be written.
        CHANGING
    }

    /// Compares a stored expiry time with the row of its key.
    @FunctionalInterface
    interface ExpiryCheck {
        ExpiryStatus judge(Key key, long expiryMillis);
    }

    /// Writes rows and their protocol states atomically. They are durable after the next [#flush].
    ///
    /// @param record the last log record that was synced before this write
    void write(List<Changes> changes, long record) throws IOException;

    /// Durably deletes all rows and the state of some groups.
    ///
    /// @param initialStates the new initial state of each group, or null if this node has stopped being a replica
    ///     of the group
    /// @param firstRecord the first log record that may belong to the new replicas
    void reset(SortedMap<GroupId, @Nullable State> initialStates, long firstRecord) throws IOException;

    /// Returns the first log record that applies to a group. Earlier records belong to a replica that was dropped.
    long firstRecord(GroupId group);

    /// Returns the approximate size of the rows, including rows that are not flushed yet.
    long bytes();

    /// Returns the number of writes since startup.
    long writes();

    /// Returns the keys and bytes of a group. The result is an estimate if a database has more than `limit` rows.
    /// Rows are sorted by hash, so the total is extrapolated from the hash range that the first rows cover.
    ///
    /// @param bytesMax the maximum number of bytes to read, because values may be large
    /// @param sizeOf returns the size of a key given its row, or a negative number if the row stands for no key
    Estimate estimate(GroupId group, int limit, long bytesMax, ToLongBiFunction<Key, Item> sizeOf);

    /// Returns whether enough rows were written or deleted that a flush is due, or whether one would cost little.
    boolean isFlushDue();

    /// Returns the time that each logged byte must take so that compactions keep up, or 0 if they do. Never blocks.
    long paceNanosPerByte();

    /// Makes all written rows durable.
    void flush() throws IOException;

    /// Copies all written rows to a new directory. The table files become hard links.
    void linkTo(Path target) throws IOException;

    /// Returns the files that currently hold rows. Must be called inside [#whileOpen].
    List<RowFiles.Table> tables();

    /// Returns the approximate size of the files on disk.
    long fileBytes();

    /// Stores and returns the number of this start of the node. It is at least `minimum`, and greater than all numbers
    /// stored before. Automatic compactions begin after this call.
    long nextStartNumber(long minimum) throws IOException;

    /// Returns the incarnation of the node that the rows belong to, or 0 if none is stored.
    long incarnation();

    /// Stores the incarnation of the node that the rows belong to.
    void setIncarnation(long incarnation) throws IOException;

    /// Returns the number of records in earlier logs that this node has replaced because of damage.
    long earlierRecords();

    /// Stores [#earlierRecords], durably.
    void setEarlierRecords(long earlier) throws IOException;

    /// Returns the last log record that was synced before the latest write of rows, or 0 if there was no write.
    long lastSyncedRecord();

    /// Returns the protocol state that was stored with the rows of a group, or null if nothing was written.
    byte @Nullable [] state(GroupId group);

    @Nullable
    Row find(GroupId group, Key key);

    /// Runs `reading` and keeps the rows open meanwhile. Returns null if they are already closed. May be called from
    /// any thread.
    <T> @Nullable T whileOpen(Supplier<? extends @Nullable T> reading);

    /// Returns false if the stored row of this key certainly has no pages. Does not read the disk.
    boolean mayHavePages(Key key);

    /// Returns whether recent calls of [#find] were so fast that handing one to another thread would cost more.
    boolean areReadsFast();

    /// Returns a page of rows, see [Rows#readPage].
    List<KeyedRow> after(GroupId group, WantedRows page);

    /// Returns a snapshot of the rows of a group. It is valid until it is released or the rows are closed. Must be
    /// used on the thread that closes the rows.
    FrozenRows.StoredSnapshot freeze(GroupId group);

    /// Returns keys that have expired by `wallMillis`, earliest first.
    ///
    /// @param from a position before which there is no expiry entry. Starting there avoids skipping many deleted
    ///     entries
    /// @param limit the maximum number of keys, at least 1. Fewer are returned if the keys are very long
    /// @param examinedMax the maximum number of expiry entries to examine
    /// @param judge compares each expiry entry with its row. Stale entries are deleted
    ExpiredKeys findExpired(
            GroupId group, ExpiryMark from, long wallMillis, int limit, int examinedMax, ExpiryCheck judge);

    @Override
    void close();
}
