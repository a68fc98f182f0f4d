package io.murmur.client.data;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A summary of the pending entries of a consumer group.
///
/// @param count the number of pending entries
/// @param lowestId the lowest of their ids, or null if there are none
/// @param highestId the highest of their ids, or null if there are none
/// @param countByConsumer the number of pending entries of each consumer that has any
public record PendingSummary(
        long count, @Nullable String lowestId, @Nullable String highestId, Map<String, Long> countByConsumer) {}
