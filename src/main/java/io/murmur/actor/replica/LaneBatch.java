package io.murmur.actor.replica;

import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.JournalRecord;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.rows.LocalRow;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.ObjectTable;
import io.murmur.storage.RowWriter;
import io.murmur.storage.StorableEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All changes that a lane has decided in one batch. They form one event in its journal. The lane fills in
/// its encoding, and the journal the time of the write.
public final class LaneBatch implements StorableEvent {

    /// Record tag of lane batches in the journal.
    public static final int TAG = 1;

    /// The usual size of the rows of one change, without its object and the three copies of its key.
    private static final int ROW_OVERHEAD_BYTES = 140;

    private static final int LOCAL_OVERHEAD_BYTES = 8;

    private final List<Recorded> recorded;
    private final boolean storesValueBytes;
    private byte @Nullable [] record;
    private @Nullable RowWriter encodedRows;
    private volatile long writeBeganNanos;

    /// Creates a batch.
    ///
    /// @param recorded the changes in the order in which they were decided. They have no table rows if they were
    ///     read from the journal
    /// @param storesValueBytes whether the data directory's level allows index rows with the size of their values
    public LaneBatch(List<Recorded> recorded, boolean storesValueBytes) {
        this.storesValueBytes = storesValueBytes;
        this.recorded = List.copyOf(recorded);
    }

    public List<Recorded> recorded() {
        return recorded;
    }

    /// Returns the monotonic time at which the disk write began. The value is undefined until the batch is durable.
    long writeBeganNanos() {
        return writeBeganNanos;
    }

    @Override
    public void onWriteBegins(long nanos) {
        writeBeganNanos = nanos;
    }

    /// Decodes a record.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a lane batch
    public static LaneBatch decode(byte[] record) {
        return new LaneBatch(JournalRecord.decode(record), false);
    }

    @Override
    public int recordTag() {
        return TAG;
    }

    @Override
    public byte[] record() {
        return record == null ? JournalRecord.encode(recorded) : record;
    }

    /// Encodes the batch now. Otherwise the journal does that, for one lane after the other.
    void encode() {
        record = JournalRecord.encode(recorded);
        encodedRows = encodeRows();
    }

    /// See [ObjectTable#share].
    void shareObjects(ObjectTable table) {
        for (Recorded entry : recorded) {
            RowChange change = entry.row();
            if (change != null) {
                table.share(change.key(), change.after());
            }
        }
    }

    @Override
    public void writeRows(RowWriter rows) {
        rows.append(encodedRows == null ? encodeRows() : encodedRows);
    }

    private RowWriter encodeRows() {
        // Each key is written once, however often the batch has changed it.
        Map<Key, RowChange> changes = LinkedHashMap.newLinkedHashMap(recorded.size());
        int bytes = 0;
        for (Recorded entry : recorded) {
            RowChange change = entry.row();
            if (change != null) {
                changes.merge(change.key(), change, RowChange::followedBy);
            }
            for (int i = 0; i < entry.localRows().size(); i++) {
                bytes += sizeOf(entry.localRows().get(i));
            }
        }
        for (RowChange change : changes.values()) {
            bytes += sizeOf(change);
        }
        RowWriter rows = RowWriter.detached(bytes);
        for (Recorded entry : recorded) {
            for (int i = 0; i < entry.localRows().size(); i++) {
                writeRow(entry.event().partition(), entry.localRows().get(i), rows);
            }
        }
        for (RowChange change : changes.values()) {
            writeRow(change, rows);
        }
        return rows;
    }

    /// Estimates the buffer that a row needs, so that the buffer need not grow.
    private static int sizeOf(RowChange change) {
        int objectBytes = change.after().valueBytes() < StoredObject.HUGE_BYTES
                ? change.after().encodedBytes()
                : 0;
        return ROW_OVERHEAD_BYTES + 3 * change.key().length() + BytesWriter.copiedLengthOf(objectBytes);
    }

    private static int sizeOf(LocalRow row) {
        Value value = row.value();
        return LOCAL_OVERHEAD_BYTES
                + row.key().length()
                + (value == null ? 0 : BytesWriter.copiedLengthOf(value.length()));
    }

    private static void writeRow(int partition, LocalRow row, RowWriter rows) {
        Value value = row.value();
        rows.writeLocal(partition, row.key().bytes(), value == null ? null : value.bytes());
    }

    private void writeRow(RowChange change, RowWriter rows) {
        int partition = change.partition();
        // An object that is not known is absent, so its rows are deleted.
        if (change.after().isKnown()) {
            IndexRow index = storesValueBytes
                    ? IndexRow.measured(change.after(), change.provenance())
                    : IndexRow.of(change.after(), change.provenance());
            rows.putObject(partition, change.key(), change.after().encoded(), index.encode());
        } else {
            rows.deleteObject(partition, change.key());
        }
        for (Dot removed : change.removedDots()) {
            rows.deleteDot(partition, removed);
        }
        for (Dot added : change.addedDots()) {
            rows.putDot(partition, added, change.key());
        }
    }

    @Override
    public boolean requiresSync() {
        for (Recorded entry : recorded) {
            if (entry.synced()) {
                return true;
            }
        }
        return false;
    }
}
