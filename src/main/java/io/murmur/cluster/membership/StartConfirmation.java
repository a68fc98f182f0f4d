package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Set;

/// Decides when the replicas of a newly started node may serve reads and acknowledge writes.
///
/// The data directory may be an old copy, or the copy of a node that still runs. Only other members can detect that.
/// A member accepts heartbeats from only one process of a node (see `HeartbeatCheck`). If it reports that it receives
/// this process's heartbeats, it therefore knows of no second process. Members of all versions report this.
///
/// A member also refuses a data directory that lacks writes which the member remembers. If the directory is known to
/// be a copy, one such witness is not enough, because the witness may have been restored along with it.
record StartConfirmation(Safeguards safeguards) {

    /// Returns whether enough members have accepted a heartbeat of this process to go on without the others.
    ///
    /// @param witnesses the members that have accepted one
    /// @param others all other members
    /// @param vacant the members whose data directories an operator has given up
    boolean hasEnoughWitnesses(boolean isCopy, Set<NodeId> witnesses, Set<NodeId> others, List<NodeId> vacant) {
        boolean needsAll = isCopy && safeguards.has(Safeguard.COPY_NEEDS_ALL_MEMBERS);
        return !witnesses.isEmpty()
                && (!needsAll || others.stream().allMatch(node -> witnesses.contains(node) || vacant.contains(node)));
    }

    /// Returns whether the start is confirmed.
    ///
    /// @param isAcceptedByAll whether all other members have accepted a heartbeat of this process; true if there
    ///     are no others
    /// @param hasEnoughWitnesses the result of [#hasEnoughWitnesses]
    /// @param hasWaited whether the other members have had enough time to object
    /// @param mayBeAlone whether an operator has allowed this node to serve without a confirmation
    boolean isConfirmed(boolean isAcceptedByAll, boolean hasEnoughWitnesses, boolean hasWaited, boolean mayBeAlone) {
        boolean isSufficient = hasEnoughWitnesses || mayBeAlone || !safeguards.has(Safeguard.CONFIRM_START);
        return isAcceptedByAll || (hasWaited && isSufficient);
    }
}
