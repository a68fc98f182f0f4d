/// Implements `murmur status`, which shows how every node of a cluster sees itself and the others.
///
/// The entry point is [io.murmur.cli.status.StatusCommand]. [io.murmur.cli.status.StatusQuery] queries the HTTP
/// servers of a few nodes, and then those of the other members. [io.murmur.cli.status.ClusterOverview] combines the
/// replies, and [io.murmur.cli.status.Warnings] describes the problems. The result is printed as tables or JSON. If
/// two nodes disagree about a third node, both views are shown.
@NullMarked
package io.murmur.cli.status;

import org.jspecify.annotations.NullMarked;
