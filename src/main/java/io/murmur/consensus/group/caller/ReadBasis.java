package io.murmur.consensus.group.caller;

import io.murmur.machine.Key;
import java.util.List;

/// The state from which a follower has taken the replies of a [ReadRun].
///
/// @param term the follower's term
/// @param index the last entry that its rows included
/// @param keys the rows that the reads have looked up
/// @param validUntilMillis the time at which the first of those rows expires
public record ReadBasis(long term, long index, List<Key> keys, long validUntilMillis) {}
