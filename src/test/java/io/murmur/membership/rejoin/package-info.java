/// Tests of a node's own part in self-repair.
@NullMarked
package io.murmur.membership.rejoin;

import org.jspecify.annotations.NullMarked;
