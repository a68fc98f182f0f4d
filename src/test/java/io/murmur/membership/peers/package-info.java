/// Tests of the connections to other nodes.
@NullMarked
package io.murmur.membership.peers;

import org.jspecify.annotations.NullMarked;
