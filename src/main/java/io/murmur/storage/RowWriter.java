package io.murmur.storage;

import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.WriteOperations;
import org.jspecify.annotations.Nullable;

/// Collects the rows that are written atomically with a journal record.
public final class RowWriter {

    private final WriteOperations operations;

    RowWriter(WriteOperations operations) {
        this.operations = operations;
    }

    /// Returns a writer whose rows can later be [appended][#append] to another.
    public static RowWriter detached(int capacity) {
        return new RowWriter(new WriteOperations(capacity));
    }

    /// Adds the rows of a writer that gets no further rows.
    public void append(RowWriter other) {
        operations.appendShared(other.operations);
    }

    /// Writes the object of a key and its index row.
    public void putObject(int partition, Key key, byte[] object, byte[] indexRow) {
        byte[] rowKey = Keys.object(partition, key);
        operations.put(Family.OBJECTS, rowKey, object);
        operations.put(Family.INDEX, rowKey, indexRow);
    }

    /// Deletes the object of a key and its index row.
    public void deleteObject(int partition, Key key) {
        byte[] rowKey = Keys.object(partition, key);
        operations.delete(Family.OBJECTS, rowKey);
        operations.delete(Family.INDEX, rowKey);
    }

    /// Records which key holds the event `dot`. The table must not have this dot yet.
    public void putDot(int partition, Dot dot, Key key) {
        operations.put(Family.DOTS, Keys.dot(partition, dot), key.bytes());
    }

    public void deleteDot(int partition, Dot dot) {
        operations.delete(Family.DOTS, Keys.dot(partition, dot));
    }

    /// Writes a row that a replica derives from a large collection, or deletes it if `value` is null.
    public void writeLocal(int partition, byte[] key, byte @Nullable [] value) {
        if (value == null) {
            operations.delete(Keys.familyOfLocal(key), Keys.local(partition, key));
        } else {
            operations.put(Keys.familyOfLocal(key), Keys.local(partition, key), value);
        }
    }
}
