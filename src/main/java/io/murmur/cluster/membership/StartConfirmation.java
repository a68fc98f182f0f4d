package io.murmur.cluster.membership;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Decides when the replicas of a newly started node may serve reads and acknowledge writes.
///
/// The data directory may be an old copy, or the copy of a node that still runs. Only other members can detect that.
/// A member accepts heartbeats from only one process of a node (see `HeartbeatCheck`). If it reports that it receives
/// this process's heartbeats, it therefore knows of no second process. Members of all versions report this.
record StartConfirmation(Safeguards safeguards) {

    /// Returns whether the start is confirmed.
    ///
    /// @param isAcceptedByAll whether all other members have accepted a heartbeat of this process; true if there
    ///     are no others
    /// @param isAcceptedByAny whether at least one member has accepted a heartbeat of this process
    /// @param hasWaited whether the other members have had enough time to object
    /// @param mayBeAlone whether an operator has allowed this node to serve without a confirmation
    boolean isConfirmed(boolean isAcceptedByAll, boolean isAcceptedByAny, boolean hasWaited, boolean mayBeAlone) {
        boolean isSufficient = isAcceptedByAny || mayBeAlone || !safeguards.has(Safeguard.CONFIRM_START);
        return isAcceptedByAll || (hasWaited && isSufficient);
    }
}
