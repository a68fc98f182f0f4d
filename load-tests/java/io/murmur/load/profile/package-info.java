/// Shows which stages of a request use the CPU time of Murmur's processes.
///
/// There are two sources of data. The kernel reports the exact CPU time of each thread, including native threads.
/// CPU-time samples (JEP 509) show which code the Java threads ran, and are used to divide their time among the
/// stages. Start reading at [Profiler].
@NullMarked
package io.murmur.load.profile;

import org.jspecify.annotations.NullMarked;
