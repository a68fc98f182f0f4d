package io.murmur.storage.salvage;

import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Database.ReadMode;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Rows;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a column family around its damaged blocks. It reads through RocksDB's iterator, which fails wherever any file
/// is damaged. So an older version of a row never takes the place of an unreadable one.
final class ReadableRows {

    /// The search for the end of a gap treats keys as numbers of this length.
    private static final int PROBE_BYTES = 64;

    private static final BigInteger PROBE_MAX =
            BigInteger.ONE.shiftLeft(Byte.SIZE * PROBE_BYTES).subtract(BigInteger.ONE);

    /// Each step of that search is 16 times as long as the one before.
    private static final int STEP_SHIFT = 4;

    /// A range of keys that cannot be listed. It includes `from`, and excludes `end`.
    static final class Gap {
        final byte[] from;
        final byte[] end;

        private Gap(byte[] from, byte[] end) {
            this.from = from;
            this.end = end;
        }

        boolean endsBy(byte[] key) {
            return Arrays.compareUnsigned(end, key) <= 0;
        }
    }

    @FunctionalInterface
    interface Visitor {
        void visit(byte[] key, byte[] value) throws StorageFailure;
    }

    private final Database database;
    private final Family family;

    ReadableRows(Database database, Family family) {
        this.database = database;
        this.family = family;
    }

    /// Visits the rows in order, and returns the ranges that it has skipped.
    List<Gap> visitAll(Visitor visitor) throws StorageFailure {
        List<Gap> gaps = new ArrayList<>();
        byte[] from = {};
        while (from != null) {
            if (canSeek(from)) {
                from = visitUntilDamage(from, visitor);
            } else {
                byte[] end = findReadableAfter(from);
                gaps.add(new Gap(from, end == null ? keyOf(PROBE_MAX) : end));
                from = end;
            }
        }
        return gaps;
    }

    /// Returns the smallest key after the visited rows, or null if the family has ended.
    private byte @Nullable [] visitUntilDamage(byte[] from, Visitor visitor) throws StorageFailure {
        byte[] last = null;
        try (Rows rows = database.rows(family, ReadMode.ONCE)) {
            for (rows.seek(from); rows.isValid(); rows.next()) {
                last = rows.key();
                visitor.visit(last, rows.value());
            }
            if (!hasMetDamage(rows)) {
                return null;
            }
        }
        return last == null ? from : Arrays.copyOf(last, last.length + 1);
    }

    /// Returns a key just behind the damage at `from`, or null if nothing is readable there. RocksDB does not tell the
    /// keys of a damaged block, so this takes growing steps until a seek succeeds, and then bisects the last step.
    private byte @Nullable [] findReadableAfter(byte[] from) throws StorageFailure {
        BigInteger failed = new BigInteger(1, Arrays.copyOf(from, PROBE_BYTES));
        BigInteger readable = failed.add(BigInteger.ONE).min(PROBE_MAX);
        for (BigInteger step = BigInteger.ONE; !canSeek(keyOf(readable)); step = step.shiftLeft(STEP_SHIFT)) {
            if (readable.equals(PROBE_MAX)) {
                return null;
            }
            failed = readable;
            readable = failed.add(step).min(PROBE_MAX);
        }
        while (readable.subtract(failed).compareTo(BigInteger.ONE) > 0) {
            BigInteger middle = failed.add(readable).shiftRight(1);
            if (canSeek(keyOf(middle))) {
                readable = middle;
            } else {
                failed = middle;
            }
        }
        return keyOf(readable);
    }

    private static byte[] keyOf(BigInteger number) {
        // The added bit gives all numbers the same length.
        byte[] bytes = number.setBit(Byte.SIZE * PROBE_BYTES).toByteArray();
        return Arrays.copyOfRange(bytes, 1, bytes.length);
    }

    private boolean canSeek(byte[] key) throws StorageFailure {
        try (Rows rows = database.rows(family, ReadMode.ONCE)) {
            rows.seek(key);
            return !hasMetDamage(rows);
        }
    }

    private static boolean hasMetDamage(Rows rows) throws StorageFailure {
        try {
            rows.checkStatus();
            return false;
        } catch (StorageFailure failure) {
            requireDamage(failure);
            return true;
        }
    }

    /// Returns a row, or null if it is missing or unreadable. Most rows in a gap are readable in this way, because the
    /// Bloom filter of the damaged file excludes them, or because a newer file has them.
    byte @Nullable [] find(byte[] key) throws StorageFailure {
        try {
            return database.get(family, key, ReadMode.ONCE);
        } catch (StorageFailure failure) {
            requireDamage(failure);
            return null;
        }
    }

    private static void requireDamage(StorageFailure failure) throws StorageFailure {
        if (Damage.describe(failure) == null) {
            throw failure;
        }
    }

    /// Visits the rows of a range that must be readable.
    void visitRange(byte[] from, byte[] end, Visitor visitor) throws StorageFailure {
        try (Rows rows = database.rows(family, end, ReadMode.ONCE)) {
            for (rows.seek(from); rows.isValid(); rows.next()) {
                visitor.visit(rows.key(), rows.value());
            }
            rows.checkStatus();
        }
    }
}
