package io.murmur.client.data;

import java.time.Duration;

/// A stream entry that a consumer has received and not acknowledged.
///
/// @param id the id of the entry
/// @param consumer the consumer that has it now
/// @param idle the time since its last delivery
/// @param deliveries how often it has been delivered
public record PendingEntry(String id, String consumer, Duration idle, long deliveries) {}
