package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.value.MoveMark;
import java.util.List;

/// What the gateway of a partition knows about the target of a [MoveMark].
///
/// @param fetchedAgoMillis the time since all linked clusters last had nothing more to send in this partition, or
///     [#NEVER]
/// @param holdsValue whether the gateway holds back a state of the target that has a value
/// @param waitsFor the marks for which the gateway holds the target back, because it is the source of further moves
public record TargetState(Arrival arrival, long fetchedAgoMillis, boolean holdsValue, List<MoveMark> waitsFor) {
    public static final long NEVER = -1;

    /// The state if nothing is known yet.
    public static final TargetState PENDING = new TargetState(Arrival.PENDING, NEVER, false, List.of());

    /// How far the events up to the target's write have come. The order is part of the wire format.
    public enum Arrival {
        /// Those that have arrived are not yet stored on a majority of the replicas.
        PENDING,
        /// Some have not arrived.
        MISSING,
        /// All have arrived. Those that are not held back are on a majority of the replicas.
        ON_MAJORITY,
        /// As before, and also on all other reachable replicas.
        ON_ALL
    }

    public TargetState {
        waitsFor = List.copyOf(waitsFor);
    }
}
