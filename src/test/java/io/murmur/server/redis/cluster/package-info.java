/// Tests of the view of the cluster that clients get.
@NullMarked
package io.murmur.server.redis.cluster;

import org.jspecify.annotations.NullMarked;
