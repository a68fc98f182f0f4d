/// What nodes push to clients: channel messages (`pubsub`), cache invalidations (`tracking`) and the output of
/// `MONITOR` (`monitor`). The package `hosting` connects them to the other nodes.
@NullMarked
package io.murmur.messaging;

import org.jspecify.annotations.NullMarked;
