package io.murmur.encoding.rdb;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.machine.Value;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Decodes a hash with expiring fields, in the formats of Redis 7.4 and Valkey 9. Use one instance per value.
final class ExpiringHashReader {

    /// The latest expiry time that Redis can load. Valkey allows later times, which are capped at this value.
    private static final long MILLIS_MAX = (1L << 48) - 1;

    private static final long VALKEY_NEVER = -1;

    private final RdbInput in;
    private final SequencedMap<Value, Value> fields;
    private final Map<Value, Long> expiresAt = new TreeMap<>();

    /// @param fields an empty map that receives the fields. Its type determines their order
    ExpiringHashReader(RdbInput in, SequencedMap<Value, Value> fields) {
        this.in = in;
        this.fields = fields;
    }

    /// Returns whether `type` denotes a hash with expiring fields in this format version.
    static boolean supports(int type, int version) {
        return version >= RdbType.VALKEY_VERSION
                ? type == RdbType.VALKEY_HASH_EXPIRING
                : type >= RdbType.HASH_EXPIRING_EARLY && type <= RdbType.HASH_LISTPACK_EXPIRING;
    }

    /// Decodes the hash. The result is [Content.Elements] if no field has an expiry time, which can happen because
    /// Redis keeps the type after `HPERSIST`.
    Content read(int type, int version) {
        if (version >= RdbType.VALKEY_VERSION) {
            readValkeyTable();
        } else if (type == RdbType.HASH_EXPIRING_EARLY) {
            readTable(0);
        } else if (type == RdbType.HASH_EXPIRING) {
            // The payload begins with the earliest expiry time. The other times are stored as their distance from it,
            // plus 1.
            readTable(millis() - 1);
        } else {
            if (type == RdbType.HASH_LISTPACK_EXPIRING) {
                // Skip the earliest expiry time, which is also in the listpack.
                millis();
            }
            readPacked(new Listpack(in.bytes()));
        }
        if (fields.isEmpty()) {
            throw new MalformedBytes("the collection is empty");
        }
        return expiresAt.isEmpty()
                ? new Content.Elements(KeyType.HASH, fields)
                : new Content.ExpiringHash(fields, expiresAt);
    }

    /// Reads fields that are each preceded by their expiry time, relative to `base`. The value 0 means that a field
    /// does not expire.
    private void readTable(long base) {
        for (long remaining = in.count(); remaining > 0; remaining--) {
            long distance = in.count();
            Value field = addField(in.text(), in.text());
            if (distance != 0) {
                setExpiry(field, base + distance);
            }
        }
    }

    private void readValkeyTable() {
        for (long remaining = in.count(); remaining > 0; remaining--) {
            Value field = addField(in.text(), in.text());
            long millis = millis();
            if (millis != VALKEY_NEVER) {
                setExpiry(field, millis);
            }
        }
    }

    private void readPacked(PackedEntries entries) {
        for (Value field = entries.next(); field != null; field = entries.next()) {
            addField(field, entries.requireNext());
            long millis = Numbers.parseLong(entries.requireNext());
            if (millis != 0) {
                setExpiry(field, millis);
            }
        }
    }

    private long millis() {
        return Long.reverseBytes(in.i64());
    }

    private Value addField(Value field, Value value) {
        if (fields.put(field, value) != null) {
            throw new MalformedBytes("an element occurs twice");
        }
        in.countElement();
        return field;
    }

    private void setExpiry(Value field, long millis) {
        if (millis < 0) {
            throw new MalformedBytes("an expiry time before 1970");
        }
        expiresAt.put(field, Math.min(millis, MILLIS_MAX));
    }
}
