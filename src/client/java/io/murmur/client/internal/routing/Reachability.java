package io.murmur.client.internal.routing;

/// What the client's probes show about the cluster at one moment.
///
/// @param reachesNode whether at least one node is up
/// @param reachesMajority whether a node that is up has reported that it reaches a majority of the members
/// @param failures each address that is down with the reason, or an empty string if none has failed
public record Reachability(boolean reachesNode, boolean reachesMajority, String failures) {}
