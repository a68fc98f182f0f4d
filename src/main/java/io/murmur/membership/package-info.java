/// Runs this node's membership of its cluster. The rules are pure, and are in `cluster`. The subpackages connect them
/// to the network, the data directory and the rest of the node.
@NullMarked
package io.murmur.membership;

import org.jspecify.annotations.NullMarked;
