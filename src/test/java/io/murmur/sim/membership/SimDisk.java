package io.murmur.sim.membership;

import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.machine.NodeId;

/// The part of a data directory that membership reads and writes.
///
/// @param synced the number of writes
/// @param memories the stored progress of the other members
/// @param isCopy whether the directory is a file copy whose start was never confirmed
record SimDisk(long incarnation, DataDirectoryStarts starts, long synced, PeerProgressTable memories, boolean isCopy) {

    static final SimDisk BLANK = new SimDisk(1, DataDirectoryStarts.NONE, 0, PeerProgressTable.NONE, false);

    OwnProgress progress() {
        return new OwnProgress(starts, synced, true);
    }

    SimDisk startedBy(long boot) {
        return new SimDisk(
                incarnation, starts.append(new DataDirectoryStarts.Start(boot, synced)), synced, memories, isCopy);
    }

    /// Returns the directory after a write, which only a confirmed process makes.
    SimDisk written() {
        return new SimDisk(incarnation, starts, synced + 1, memories, false);
    }

    SimDisk with(PeerProgressTable stored) {
        return new SimDisk(incarnation, starts, synced, stored, isCopy);
    }

    SimDisk copy() {
        return new SimDisk(incarnation, starts, synced, memories, true);
    }

    /// Returns the directory after `--accept-loss`.
    SimDisk withNewIncarnation() {
        return new SimDisk(incarnation + 1, DataDirectoryStarts.NONE, synced, memories, false);
    }

    /// Returns whether this directory knows of writes that `other`, the directory of `node`, lacks.
    boolean remembersMoreThan(SimDisk other, NodeId node) {
        PeerProgress remembered = memories.progressOf(node);
        return remembered.incarnation() == other.incarnation && remembered.synced() > other.synced;
    }
}
