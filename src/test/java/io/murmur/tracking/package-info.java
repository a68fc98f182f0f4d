/// Tests of client tracking between nodes.
@NullMarked
package io.murmur.tracking;

import org.jspecify.annotations.NullMarked;
