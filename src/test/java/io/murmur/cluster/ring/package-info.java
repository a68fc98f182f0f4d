/// Tests of the partition map and its planner.
@NullMarked
package io.murmur.cluster.ring;

import org.jspecify.annotations.NullMarked;
