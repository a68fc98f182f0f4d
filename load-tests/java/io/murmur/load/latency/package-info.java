/// Measures the latency of small requests beside other work (`load-tests/run fairness`), and
/// beside scripts that never end (`load-tests/run resources endless-scripts`).
/// [LeaderlessCollections] measures it beside large collections, and also what their changes cost.
///
/// [SmallClient] defines the latency. Start reading at [Fairness].
@NullMarked
package io.murmur.load.latency;

import org.jspecify.annotations.NullMarked;
