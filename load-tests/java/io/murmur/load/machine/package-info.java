/// Measures how soon nodes reach their speed after a start or a kill (`load-tests/run warm-up`), and checks that they
/// use the memory that they are given (`load-tests/run memory-setting`).
///
/// Start reading at [WarmUp] or [MemorySetting].
@NullMarked
package io.murmur.load.machine;

import org.jspecify.annotations.NullMarked;
