/// Tests of publish and subscribe between brokers.
@NullMarked
package io.murmur.messaging.pubsub;

import org.jspecify.annotations.NullMarked;
