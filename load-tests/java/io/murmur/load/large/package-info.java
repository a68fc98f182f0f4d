/// Measures throughput and memory with data that is much larger than the caches, beside another store
/// (`load-tests/run large-data`).
///
/// The stores are measured once with a tenth of the keys, and once with all keys. Start reading at [LargeData].
@NullMarked
package io.murmur.load.large;

import org.jspecify.annotations.NullMarked;
