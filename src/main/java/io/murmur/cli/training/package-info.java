/// The ahead-of-time (AOT) training run, which makes later starts of a node faster. The entry point is
/// [TrainingCommand].
@NullMarked
package io.murmur.cli.training;

import org.jspecify.annotations.NullMarked;
