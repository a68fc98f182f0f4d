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

    private final RocksIterator iterator;
    private final Lock databaseLock;
    private final List<AbstractNativeReference> nativeResources;

    /// Takes ownership of all arguments.
    ///
    /// @param nativeResources objects that the native iterator needs while it exists
    Rows(RocksIterator iterator, Lock databaseLock, List<AbstractNativeReference> nativeResources) {
        this.iterator = iterator;
        this.databaseLock = databaseLock;
        this.nativeResources = nativeResources;
    }

    /// Moves to the first row whose key is at least `key`.
    public void seek(byte[] key) {
        iterator.seek(key);
    }

    /// Moves to the last row whose key is at most `key`.
    public void seekForPrev(byte[] key) {
        iterator.seekForPrev(key);
    }

    public void seekToFirst() {
        iterator.seekToFirst();
    }

    /// Returns whether the iterator is at a row. If not, call [#checkStatus] to distinguish the end from damage.
    public boolean isValid() {
        return iterator.isValid();
    }

    public void next() {
        iterator.next();
    }

    public void prev() {
        iterator.prev();
    }

    public byte[] key() {
        return iterator.key();
    }

    public byte[] value() {
        return iterator.value();
    }

    /// Throws if the iterator stopped because of damage.
    public void checkStatus() throws StorageFailure {
        try {
            iterator.status();
        } catch (RocksDBException cause) {
            throw new StorageFailure("rows cannot be read", cause);
        }
    }

    @Override
    public void close() {
        iterator.close();
        nativeResources.forEach(AbstractNativeReference::close);
        databaseLock.unlock();
    }
}
