/// Checkers of the data on the replicas' disks. The checkers of the replies to clients are in the parent package.
@NullMarked
package io.murmur.sim.check.replica;

import org.jspecify.annotations.NullMarked;
