/// Tests of size limits: the estimates, the exchange between nodes, and the choice of keys.
@NullMarked
package io.murmur.capacity;

import org.jspecify.annotations.NullMarked;
