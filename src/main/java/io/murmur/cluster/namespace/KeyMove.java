package io.murmur.cluster.namespace;

import java.util.Locale;

/// The state of a plan that moves the keys of a namespace to another protocol. It is part of the epoch.
///
/// While it exists, the namespace may have a *hidden copy*, which no client uses. Before the switch that is the target.
/// Afterwards it is what a leaderless source has left behind.
///
/// @param hasLeaderlessSide whether the source or the target is leaderless
/// @param run the epoch in which the copying last began from scratch
/// @param sinceEpoch the epoch in which the phase began. It tells two pauses apart

public record KeyMove(String namespace, boolean hasLeaderlessSide, Phase phase, long run, long sinceEpoch) {

    /// The phases. `cluster.plan.KeyMoves` has their transitions. The order is stored, so it must not change.
    public enum Phase {
        /// The members learn of the run, and the target is emptied.
        PREPARING,
        COPYING,
        /// The nodes hold back the commands of clients, while the last changes are copied.
        PAUSED,
        /// The target serves, and the source is being deleted.
        SWITCHED,
        /// The source serves, and the target is being deleted.
        CANCELLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public KeyMove enter(Phase next, long epoch) {
        return new KeyMove(namespace, hasLeaderlessSide, next, run, epoch);
    }

    /// Returns whether it is settled which protocol the namespace will have.
    public boolean isDecided() {
        return phase == Phase.SWITCHED || phase == Phase.CANCELLED;
    }

    /// Returns whether this phase ends when the hidden copy has no leaderless keys.
    public boolean waitsForSweep() {
        return phase == Phase.PREPARING || isDecided();
    }
}
