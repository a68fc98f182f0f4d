package io.murmur.client.data;

import java.util.Map;

/// An entry of a stream.
///
/// @param <V> the type of the values
/// @param id the id, such as `1700000000000-0`
/// @param fields the fields. They are empty for a pending entry that has been deleted
public record StreamEntry<V>(String id, Map<String, V> fields) {}
