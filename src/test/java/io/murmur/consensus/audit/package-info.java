/// Tests the comparison of replicas, with rows in memory.
@NullMarked
package io.murmur.consensus.audit;

import org.jspecify.annotations.NullMarked;
