/// Tests of heartbeats, and of the checks with which members accept them.
@NullMarked
package io.murmur.cluster.bootstrap.heartbeat;

import org.jspecify.annotations.NullMarked;
