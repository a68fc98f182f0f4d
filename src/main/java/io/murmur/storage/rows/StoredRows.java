package io.murmur.storage.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.FrozenRows;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.KeyedRow;
import io.murmur.consensus.group.Row;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The checkpointed rows of all groups of a shard. Thread-safe. The simulator has an implementation in memory.
public interface StoredRows extends AutoCloseable {

    /// What a protocol stores together with the rows of a group. It may be written on another thread.
    @FunctionalInterface
    interface State {
        void writeTo(BytesWriter out);
    }

    /// What is written for one group.
    ///
    /// @param rows the changed rows, null for deleted ones
    record Changes(GroupId group, Map<Key, @Nullable Row> rows, State state) {}

    /// A place among the stored expiry times, which are sorted by time and then by the bytes of their keys.
    record ExpiryMark(long millis, Value key) {
        public static final ExpiryMark NEVER = at(Item.NEVER);

        /// Before all keys that expire at this time.
        public static ExpiryMark at(long millis) {
            return new ExpiryMark(millis, Value.EMPTY);
        }

        /// This mark, or an earlier one before all keys that expire at a time.
        public ExpiryMark including(long time) {
            return time > millis || time == Item.NEVER ? this : at(time);
        }
    }

    /// Keys that have expired.
    ///
    /// @param next the earliest expiry time that may be stored, including those of `keys` until they are deleted
    /// @param hasMore whether so many expiry times were in the past that more are likely
    record Ended(List<Key> keys, ExpiryMark next, boolean hasMore) {}

    /// What a stored expiry time means.
    enum End {
        /// The key expires then.
        DUE,
        /// The key does not exist, or expires at another time.
        GONE,
        /// The row is about to be written.
        CHANGING
    }

    /// Compares a stored expiry time with the row of its key.
    @FunctionalInterface
    interface EndJudge {
        End judge(Key key, long end);
    }

    /// Writes rows with the states they belong to, in one step. They are on the disk after the next [#flush].
    ///
    /// @param record the last record of the log that was synced before
    void write(List<Changes> changes, long record) throws IOException;

    /// Drops all that some groups have, durably.
    ///
    /// @param blank the state with which each begins anew; null for one of which this node has no replica any more
    /// @param firstRecord of the log that may concern them from now on
    void reset(SortedMap<GroupId, @Nullable State> blank, long firstRecord) throws IOException;

    /// The first record of the log that concerns a group: earlier ones are of a replica that was dropped.
    long firstRecord(GroupId group);

    /// About how much the rows take, those that wait for a flush included.
    long bytes();

    /// How often rows were written since the start.
    long writes();

    /// How many keys a group has. Beyond `limit` rows in a database it is an estimate: rows are sorted by hash, so
    /// the first ones tell by how far they reach how many there are.
    ///
    /// @param bytesMax how much to read at the most, as values may be large
    long count(GroupId group, int limit, long bytesMax);

    /// Whether so much was written or deleted that it should be flushed.
    boolean isFull();

    /// Whether so many entries of the files are deletions that [#reclaim] would make listings faster. On any
    /// thread.
    boolean hasManyDeletions();

    /// Brings to the disk what was written.
    void flush() throws IOException;

    /// Begins a flush and does not wait for it. Writes can continue meanwhile.
    void beginFlush() throws IOException;

    /// Whether a flush has begun whose rows are not on the disk yet.
    boolean isFlushing() throws IOException;

    /// Runs one step of a compaction that frees space, on any thread.
    boolean reclaim(LongPredicate fits) throws IOException;

    /// The files that hold rows now. Call it [#whileOpen].
    List<RowFiles.Table> tables();

    /// About how much of the disk the rows take.
    long fileBytes();

    /// The number of this start: greater than those of all earlier ones that these rows know, and at least `least`.
    long nextStart(long least) throws IOException;

    /// Of which incarnation of the node the rows are; 0 if nobody has said it.
    long incarnation();

    /// Says of which incarnation of the node the rows are.
    void belongTo(long incarnation) throws IOException;

    /// How many records the logs had that this node has replaced because of damage.
    long earlierRecords();

    /// Stores [#earlierRecords], durably.
    void followRecords(long earlier) throws IOException;

    /// The last record of the log that was synced when rows were written last; 0 if there are none.
    long knownRecord();

    /// The state that the rows of a group belong to; null if nothing was written.
    byte @Nullable [] state(GroupId group);

    @Nullable
    Row find(GroupId group, Key key);

    /// Reads a page, or brings the row of a key into the cache. On any thread, also while the rows are being
    /// closed.
    ///
    /// @return the page, else nothing
    List<KeyedRow> load(GroupId group, WantedRows wanted);

    /// Reads on any thread, also while the rows are being closed; null if they are.
    <T> @Nullable T whileOpen(Supplier<? extends @Nullable T> reading);

    /// False if no stored row of this key has pages. It does not read the disk.
    boolean mayHavePages(Key key);

    /// Like [#find], unless the row is not cached and reads have lately been slow.
    ///
    /// @throws RowOnDisk in that case
    @Nullable
    Row findCached(GroupId group, Key key);

    /// A page of rows, see [Rows#after].
    List<KeyedRow> after(GroupId group, WantedRows page);

    /// The rows of a group as they are now, until they are released or closed. For the thread that closes them.
    FrozenRows.Stored freeze(GroupId group);

    /// Keys that have expired by `wallMillis`, the longest ended first.
    ///
    /// @param from no expiry time stands before it. Entries that were deleted there would take long to step over
    /// @param limit the most keys, at least 1
    /// @param judge compares them with the rows. What is left of replaced rows is removed
    Ended endedBy(GroupId group, ExpiryMark from, long wallMillis, int limit, EndJudge judge);

    @Override
    void close();
}
