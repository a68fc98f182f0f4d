package io.murmur.load.storage;

import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.JournalRecord;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.storage.RowWriter;
import io.murmur.storage.StorableEvent;
import java.util.List;

/// The journal entry for one batch of a lane. It consists of one packed record and the row of each write.
record LaneBatch(List<RowChange> rows) implements StorableEvent {

    @Override
    public int recordTag() {
        return 1;
    }

    @Override
    public byte[] record() {
        return JournalRecord.encode(rows.stream().map(LaneBatch::recorded).toList());
    }

    private static Recorded recorded(RowChange row) {
        var dots = row.addedDots();
        var operations = row.after().siblings().stream()
                .map(sibling -> sibling.operation())
                .toList();
        var digest = DigestChange.between(row.before(), row.after());
        return Recorded.replayed(new ReplicaEvent.ObjectChanged(
                row.partition(), row.key().hash(), dots, dots.getFirst().counter(), operations, row.count(), digest));
    }

    @Override
    public void writeRows(RowWriter writer) {
        for (RowChange row : rows) {
            writer.putObject(
                    row.partition(),
                    row.key(),
                    row.after().encoded(),
                    IndexRow.of(row.after()).encode());
            row.addedDots().forEach(dot -> writer.putDot(row.partition(), dot, row.key()));
            row.removedDots().forEach(dot -> writer.deleteDot(row.partition(), dot));
        }
    }

    @Override
    public boolean requiresSync() {
        return true;
    }
}
