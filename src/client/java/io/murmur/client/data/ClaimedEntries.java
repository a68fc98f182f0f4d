package io.murmur.client.data;

import java.util.List;

/// The result of `xautoclaim`.
///
/// @param <V> the type of the values
/// @param nextId the id at which to continue, or `0-0` if all pending entries have been examined
/// @param entries the claimed entries
/// @param deletedIds the ids of deleted entries, which are no longer pending
public record ClaimedEntries<V>(String nextId, List<StreamEntry<V>> entries, List<String> deletedIds) {}
