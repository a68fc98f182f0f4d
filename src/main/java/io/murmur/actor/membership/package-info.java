/// Bootstrap and membership of a node. [BootstrapActor] brings the node into its cluster, and later answers nodes that
/// are looking for one. [MembershipActor] tracks the other members once the cluster is formed.
///
/// Each actor runs the protocol of a core package (`cluster.bootstrap`, `cluster.membership`), and decides nothing
/// itself. Messages go to addresses ([AddressSender]), since identities are not known at first. Results go to
/// listeners. Invariant: a message that depends on a bootstrap record is sent only after the record is durable.
@NullMarked
package io.murmur.actor.membership;

import org.jspecify.annotations.NullMarked;
