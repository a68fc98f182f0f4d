/// Verifies that replicas hold the same data, by querying all of them. `murmur verify` shows the result. The entry
/// point is [Audit], and the result is an [AuditReport].
///
/// An audit has these phases:
/// 1. [ClockComparison] requests the clock and Merkle root of each partition from each replica, until all are equal
///    or the timeout expires.
/// 2. [RowReadCheck] runs only on request. Each replica reads all its rows and reports any damage.
/// 3. [DifferingKeySearch] finds the keys that differ, in the partitions that differ.
///
/// Invariants:
/// - An audit changes no data.
/// - Replicas count as equal only if they reported equal data during the audit.
/// - A node that does not reply never counts as equal.
@NullMarked
package io.murmur.leaderless.audit;

import org.jspecify.annotations.NullMarked;
