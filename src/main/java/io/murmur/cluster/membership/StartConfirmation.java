package io.murmur.cluster.membership;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Decides when the replicas of a started node may answer and acknowledge.
///
/// The data directory may be an old copy, or the copy of a node that still runs. Only other members can tell. A member
/// that hears this process hears no other one of the same node (see `HeartbeatCheck`), so its heartbeat confirms that
/// this process is the only one, as far as that member can see. Members of all versions say so.
record StartConfirmation(Safeguards safeguards) {

    /// Whether the node may decide.
    ///
    /// @param byAll whether all other members hear this process; also if there are none
    /// @param byOne whether one of them has heard it since it started
    /// @param hasWaited whether the others had time to object
    /// @param mayBeAlone whether an operator has allowed this node to decide without any other member
    boolean isGiven(boolean byAll, boolean byOne, boolean hasWaited, boolean mayBeAlone) {
        boolean enough = byOne || mayBeAlone || !safeguards.has(Safeguard.CONFIRM_START);
        return byAll || (hasWaited && enough);
    }
}
