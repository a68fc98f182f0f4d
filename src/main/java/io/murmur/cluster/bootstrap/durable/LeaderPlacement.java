package io.murmur.cluster.bootstrap.durable;

import io.murmur.cluster.ring.Sites;

/// The measurements from which all members derive the same preferred leaders.
///
/// @param sites the agreed sites; [Sites#NONE] while leaders are spread over all nodes
/// @param changes the number of epochs that have changed the sites. Such an epoch changes nothing else.
public record LeaderPlacement(Sites sites, long changes) {

    /// The placement of a cluster that has never placed its leaders.
    public static final LeaderPlacement NONE = new LeaderPlacement(Sites.NONE, 0);
}
