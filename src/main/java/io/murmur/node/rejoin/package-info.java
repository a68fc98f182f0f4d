/// A node's own part in self-repair (`src/docs/operate/self-repair.md`). The stewards decide whether a member is
/// replaced or removed. This package acts on the node that such a decision concerns.
///
/// - [io.murmur.node.rejoin.OldData] sets the data of a node aside once an epoch has declared it lost.
/// - [io.murmur.node.rejoin.Admission] asks the members to admit a node, and reports why it waits.
/// - [io.murmur.node.rejoin.Refill] keeps a replacement from being ready while it is filled.
/// - [io.murmur.node.rejoin.SelfRepairReport] provides the state of self-repair for the status, the log and the
///   metrics.
@NullMarked
package io.murmur.node.rejoin;

import org.jspecify.annotations.NullMarked;
