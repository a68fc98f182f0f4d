/// The optional experiments of the lab. Each implements [io.murmur.lab.Experiment], and demonstrates one trade-off
/// on the lab's cluster. `src/main/java/io/murmur/lab/DESIGN.md` explains the methods and their limits.
@NullMarked
package io.murmur.lab.experiment;

import org.jspecify.annotations.NullMarked;
