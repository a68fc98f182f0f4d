/// Measures the latency of small requests beside other work (`load-tests/run fairness`), and beside writes to a slow
/// disk (`load-tests/run slow-disk`).
///
/// [SmallClient] defines the latency. Start reading at [Fairness] or [SlowDisk].
@NullMarked
package io.murmur.load.latency;

import org.jspecify.annotations.NullMarked;
