/// Common parts of the load tests that start nodes of Murmur: [DrillOptions], folders for data, [Clients],
/// the [Questions] of an operator, and [Findings].
@NullMarked
package io.murmur.load.drill;

import org.jspecify.annotations.NullMarked;
