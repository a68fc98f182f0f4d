/// Tests of a node's own part in self-repair.
@NullMarked
package io.murmur.node.rejoin;

import org.jspecify.annotations.NullMarked;
