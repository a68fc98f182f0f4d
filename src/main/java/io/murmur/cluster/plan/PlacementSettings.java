package io.murmur.cluster.plan;

/// The settings for the automatic placement of leaders (`murmur.placement`).
///
/// @param isAutomatic whether leaders are placed by the measured round trips
/// @param minimumStayMillis how long another placement must be better, without interruption, before it is proposed
public record PlacementSettings(boolean isAutomatic, long minimumStayMillis) {}
