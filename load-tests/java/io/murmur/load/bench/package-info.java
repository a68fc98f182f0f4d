/// Compares Murmur with other stores (`load-tests/run compare`). This package schedules the rounds and formats the
/// results.
///
/// All stores are up at the same time and take turns in each round, so that changing conditions on the machine affect
/// all of them. Each figure is the median of the rounds. Start reading at [Compare].
@NullMarked
package io.murmur.load.bench;

import org.jspecify.annotations.NullMarked;
