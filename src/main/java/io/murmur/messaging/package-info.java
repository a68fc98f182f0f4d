/// What nodes push to clients: channel messages (`pubsub`), cache invalidations (`tracking`) and the output of
/// `MONITOR` (`monitor`).
@NullMarked
package io.murmur.messaging;

import org.jspecify.annotations.NullMarked;
