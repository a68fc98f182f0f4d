/// Tests of publish and subscribe between brokers.
@NullMarked
package io.murmur.pubsub;

import org.jspecify.annotations.NullMarked;
