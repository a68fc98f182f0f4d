/// Verifies that replicas hold the same data, by asking all of them. This is what `murmur verify` shows.
///
/// ```
/// ClockComparison: clock and root of each partition, from each replica, until all are equal or the time is over
///     -> RowReadCheck, if requested: each replica reads all its rows, and reports damage
///     -> DifferingKeySearch: the keys that differ, in partitions that do
/// ```
///
/// [Audit] is the entry, and [AuditReport] the result. Invariants: an audit changes no data. Replicas count as equal
/// only if they reported equal data during the audit. A node that does not answer never counts as equal.
@NullMarked
package io.murmur.leaderless.audit;

import org.jspecify.annotations.NullMarked;
