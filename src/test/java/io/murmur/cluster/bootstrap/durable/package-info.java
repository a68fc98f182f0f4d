/// Tests of the bootstrap records in a data directory.
@NullMarked
package io.murmur.cluster.bootstrap.durable;

import org.jspecify.annotations.NullMarked;
