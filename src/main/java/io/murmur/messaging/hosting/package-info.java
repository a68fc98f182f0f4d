/// Connects the broker, the tracking of cached keys and the monitors to the other nodes and to the data directory.
@NullMarked
package io.murmur.messaging.hosting;

import org.jspecify.annotations.NullMarked;
