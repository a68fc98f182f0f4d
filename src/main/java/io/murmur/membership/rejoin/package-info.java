/// A node's own part in self-repair (`src/docs/operate/self-repair.md`). The stewards decide whether a member is
/// replaced or removed. This package acts on the node that such a decision concerns.
///
/// - [io.murmur.membership.rejoin.OldData] sets the data of a node aside once an epoch has declared it lost.
/// - [io.murmur.membership.rejoin.Admission] asks the members to admit a node, and reports why it waits.
/// - [io.murmur.membership.rejoin.Refill] keeps a replacement from being ready while it is filled.
/// - [io.murmur.membership.rejoin.SelfRepairReport] provides the state of self-repair for the status, the log and the
///   metrics.
///
/// [io.murmur.membership.rejoin.RegionRenewal] discards the leaderless data of a node whose region is rebuilt.
@NullMarked
package io.murmur.membership.rejoin;

import org.jspecify.annotations.NullMarked;
