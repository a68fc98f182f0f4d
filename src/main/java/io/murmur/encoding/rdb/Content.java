package io.murmur.encoding.rdb;

import io.murmur.encoding.KeyType;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// The content of a key as readers see it, without versions.
public sealed interface Content
        permits Content.Text, Content.Elements, Content.ExpiringHash, Content.Items, StreamContent, Content.Unserved {

    /// A single value: a text, a number, or the bytes of a HyperLogLog.
    record Text(Value value) implements Content {}

    /// A collection.
    ///
    /// @param held the elements by name, at least one. The value is that of a field, the score of a member (an IEEE
    ///     754 double, big-endian), or [Value#EMPTY] for a member of a set.
    record Elements(KeyType type, SequencedMap<Value, Value> held) implements Content {}

    /// A hash in which at least one field has an expiry time. Other hashes are [Elements].
    ///
    /// @param held the values by field, including fields that have expired already
    /// @param expiresAt wall milliseconds, for the fields that expire
    record ExpiringHash(SequencedMap<Value, Value> held, Map<Value, Long> expiresAt) implements Content {}

    /// A list of at least one element.
    record Items(List<Value> items) implements Content {}

    /// A Redis type that Murmur does not support.
    ///
    /// @param what the name of the type with its article
    record Unserved(String what) implements Content {}
}
