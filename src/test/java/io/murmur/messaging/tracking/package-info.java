/// Tests of client tracking between nodes.
@NullMarked
package io.murmur.messaging.tracking;

import org.jspecify.annotations.NullMarked;
