/// Tests of the connections between nodes.
@NullMarked
package io.murmur.transport.link;

import org.jspecify.annotations.NullMarked;
