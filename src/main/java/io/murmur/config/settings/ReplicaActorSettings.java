package io.murmur.config.settings;

/// The settings of the actors that hold this node's leaderless replicas. They are part of `murmur.replica`.
///
/// @param readers the number of actors that serve reads, in addition to the lanes
/// @param waitingMax the queue limit of each lane and reader
/// @param snapshotEvery the number of events that a lane persists between two snapshots
public record ReplicaActorSettings(int readers, int waitingMax, int snapshotEvery) {}
