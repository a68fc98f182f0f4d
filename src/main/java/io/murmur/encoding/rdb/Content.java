package io.murmur.encoding.rdb;

import io.murmur.encoding.KeyType;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// The decoded content of a `DUMP` payload. It is the value of a key as clients see it, without version information.
public sealed interface Content
        permits Content.Text,
                Content.Elements,
                Content.ExpiringHash,
                Content.Items,
                StreamContent,
                Content.Unsupported {

    /// A string, which may also be a number or the bytes of a HyperLogLog.
    record Text(Value value) implements Content {}

    /// A set, hash or sorted set. Only leaderless writes also give a list this form, with names that order it.
    ///
    /// @param entries the elements by name; there is at least one. Each name maps to the value of a hash field, to
    ///     the score of a member (a big-endian IEEE 754 double), or to [Value#EMPTY] for a member of a set
    record Elements(KeyType type, SequencedMap<Value, Value> entries) implements Content {}

    /// A hash in which at least one field has an expiry time. Other hashes are [Elements].
    ///
    /// @param entries the values by field, including fields that have already expired
    /// @param expiresAt the expiry time in wall-clock milliseconds of each field that has one
    record ExpiringHash(SequencedMap<Value, Value> entries, Map<Value, Long> expiresAt) implements Content {

        /// Returns a hash of these fields, which is an [Elements] if none of them has an expiry time.
        ///
        /// @param expiresAt the expiry times, which may include those of other fields
        public static Content of(SequencedMap<Value, Value> fields, Map<Value, Long> expiresAt) {
            Map<Value, Long> ofFields = new TreeMap<>();
            for (Value field : fields.keySet()) {
                Long atMillis = expiresAt.get(field);
                if (atMillis != null) {
                    ofFields.put(field, atMillis);
                }
            }
            return ofFields.isEmpty() ? new Elements(KeyType.HASH, fields) : new ExpiringHash(fields, ofFields);
        }

        /// Returns the hash without the fields that have expired at the given time. If all have, the result is an
        /// [Elements] without entries.
        public Content withoutExpired(long wallMillis) {
            SequencedMap<Value, Value> fields = new LinkedHashMap<>(entries);
            fields.keySet().removeIf(field -> expiresAt.getOrDefault(field, Long.MAX_VALUE) <= wallMillis);
            return of(fields, expiresAt);
        }
    }

    /// A list of at least one element.
    record Items(List<Value> items) implements Content {}

    /// A value of a Redis type that Murmur does not support.
    ///
    /// @param description the name of the type for error messages, such as "an array"
    record Unsupported(String description) implements Content {}
}
