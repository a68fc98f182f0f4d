package io.murmur.actor.replica;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.storage.ObjectTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists the keys, objects and digests in this node's table, for anti-entropy and audits. Reads may block. Rows that
/// cannot be read are logged and left out.
public final class TableHoldings implements Holdings {

    private static final Logger LOG = LoggerFactory.getLogger(TableHoldings.class);

    private final ObjectTable table;
    private final ObjectDecoder decoder = new ObjectDecoder();

    public TableHoldings(ObjectTable table) {
        this.table = table;
    }

    @Override
    public @Nullable StoredObject object(int partition, Key key) {
        try {
            return table.decoded(partition, key, decoder);
        } catch (IOException | MalformedBytes corrupt) {
            LOG.debug("The object of key \"{}\" is not sent: {}", key, corrupt.getMessage());
            return null;
        }
    }

    @Override
    public StoredSegment segment(int partition, int segment) {
        return segments(partition, segment, 0);
    }

    /// Reads all segments in one scan, because starting a scan costs more than the few keys of a segment.
    @Override
    public StoredSegment segments(int partition, int segment, int keysMin) {
        List<IndexedKey> keys = new ArrayList<>();
        AtomicInteger lastSegment = new AtomicInteger(segment);
        AtomicInteger nextSegment = new AtomicInteger(MerkleTree.SEGMENTS);
        try {
            table.scan(partition, MerkleTree.firstHashOf(segment), (key, row) -> {
                int keySegment = MerkleTree.segmentOf(key.hash());
                if (lastSegment.getAndSet(keySegment) != keySegment && keys.size() >= keysMin) {
                    // The scan has passed the segment. Report where the next key is, so that callers can skip empty
                    // segments.
                    nextSegment.set(keySegment);
                    return false;
                }
                IndexRow index = IndexRow.decode(row);
                keys.add(new IndexedKey(key, index.digest().content(), index.expiresAt()));
                return true;
            });
        } catch (IOException | MalformedBytes corrupt) {
            LOG.warn("The index of partition {} cannot be read: {}", partition, corrupt.getMessage());
            // `false` marks the list as incomplete.
            return new StoredSegment(keys, segment + 1, false);
        }
        return new StoredSegment(keys, nextSegment.get(), true);
    }

    @Override
    public long digest(int partition, Key key) {
        IndexRow row = ObjectLoader.indexRow(table, partition, key);
        return row == null ? 0 : row.digest().content();
    }

    @Override
    public @Nullable Provenance provenance(int partition, Key key) {
        IndexRow row = ObjectLoader.indexRow(table, partition, key);
        return row == null ? null : row.provenance();
    }

    @Override
    public RowStore rows() {
        return new TableRows(
                table, this::object, corrupt -> LOG.debug("Elements are not listed: {}", corrupt.getMessage()));
    }
}
