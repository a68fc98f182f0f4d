/// Tests of changes of a running cluster, from one epoch to the next.
@NullMarked
package io.murmur.cluster.plan;

import org.jspecify.annotations.NullMarked;
