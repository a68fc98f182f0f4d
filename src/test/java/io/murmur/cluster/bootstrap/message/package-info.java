/// Tests of the messages that nodes exchange during bootstrap.
@NullMarked
package io.murmur.cluster.bootstrap.message;

import org.jspecify.annotations.NullMarked;
