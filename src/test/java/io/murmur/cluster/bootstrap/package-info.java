/// Tests of how a cluster is bootstrapped.
@NullMarked
package io.murmur.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
