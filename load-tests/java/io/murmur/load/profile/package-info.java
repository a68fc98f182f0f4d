/// Shows which stage of a request uses the CPU time of Murmur's processes.
///
/// There are two sources. The kernel reports the exact CPU time of each thread, including native ones. Samples
/// of CPU time (JEP 509) show which code Java threads ran, and divide their time accordingly. Entry:
/// [Profiler].
@NullMarked
package io.murmur.load.profile;

import org.jspecify.annotations.NullMarked;
