/// Connects a running node to the epochs of its cluster. An epoch is a numbered version of the members, the partition
/// map and the namespaces. This package asks to join a cluster, stores and applies each epoch, and serves `murmur
/// plan`. The rules for deciding epochs are in `cluster.plan` and `consensus.steward`.
@NullMarked
package io.murmur.membership.epochs;

import org.jspecify.annotations.NullMarked;
