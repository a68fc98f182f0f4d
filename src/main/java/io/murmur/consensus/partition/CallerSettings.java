package io.murmur.consensus.partition;

import io.murmur.core.machine.Safeguards;

/// Times of a [PartitionCaller].
///
/// @param pauseMillis before commands are sent again that nobody could run
/// @param patienceMillis after which another replica is asked
/// @param safeguards all of them, except in tests
public record CallerSettings(int pauseMillis, int patienceMillis, Safeguards safeguards) {}
