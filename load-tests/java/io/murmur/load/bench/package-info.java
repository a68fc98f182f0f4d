/// The comparison of Murmur with other stores: the order of the rounds, and the table of the results.
///
/// All stores run at the same time and take turns, round by round, so that a change of the machine affects all
/// of them. Each figure is the median of the rounds. Entry: [Compare].
@NullMarked
package io.murmur.load.bench;

import org.jspecify.annotations.NullMarked;
