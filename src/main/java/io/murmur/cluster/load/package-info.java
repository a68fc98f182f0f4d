/// The load of the whole cluster, for the dashboard: the requests of each node in the last hour, samples of its
/// current commands by namespace, and the commands that it has refused.
///
/// Every node keeps the history of all nodes. Start with [LoadExchange], which records this node's intervals and
/// fetches those of the others. [Timeline] puts them on one time axis, and [Rates] adds them up.
///
/// Invariants:
///
/// - An interval exists only if its node has measured it. Missing data is never replaced with zeros.
/// - Intervals are placed by their age on monotonic clocks, so a wrong wall clock does not move them.
/// - Nodes exchange histograms, and percentiles are computed only from their sum.
///
/// Intervals are read from the histograms of the metrics, so commands do no extra work. They are fetched even while no
/// dashboard is open, because the history of a node that is down matters most. Gossip would keep only the newest one.
///
/// No guarantee of Murmur depends on these figures.
@NullMarked
package io.murmur.cluster.load;

import org.jspecify.annotations.NullMarked;
