package io.murmur.storage.rocks;

import io.murmur.storage.failure.StorageFailure;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// An iterator over a snapshot of a column family. It keeps the database open until it is closed, which must happen on
/// the thread that created it.
public final class Rows implements AutoCloseable {

    private final RocksIterator rows;
    private final Lock use;
    private final List<AbstractNativeReference> kept;

    /// Takes ownership of all arguments.
    ///
    /// @param kept objects that the native iterator needs while it exists
    Rows(RocksIterator rows, Lock use, List<AbstractNativeReference> kept) {
        this.rows = rows;
        this.use = use;
        this.kept = kept;
    }

    /// Moves to the first row whose key is at least `key`.
    public void seek(byte[] key) {
        rows.seek(key);
    }

    /// Moves to the last row whose key is at most `key`.
    public void seekForPrev(byte[] key) {
        rows.seekForPrev(key);
    }

    public void seekToFirst() {
        rows.seekToFirst();
    }

    /// Returns whether the iterator is at a row. If not, call [#check] to distinguish the end from damage.
    public boolean isValid() {
        return rows.isValid();
    }

    public void next() {
        rows.next();
    }

    public void prev() {
        rows.prev();
    }

    public byte[] key() {
        return rows.key();
    }

    public byte[] value() {
        return rows.value();
    }

    /// Throws if the iterator stopped because of damage.
    public void check() throws StorageFailure {
        try {
            rows.status();
        } catch (RocksDBException cause) {
            throw new StorageFailure("rows cannot be read", cause);
        }
    }

    @Override
    public void close() {
        rows.close();
        kept.forEach(AbstractNativeReference::close);
        use.unlock();
    }
}
