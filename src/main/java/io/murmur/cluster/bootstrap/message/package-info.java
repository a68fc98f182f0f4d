/// The messages between nodes that have no cluster yet: a request and a reply, with their encoding. Start with
/// [BootstrapMessage].
///
/// A request proves nothing about its sender's current state, because it may be days old. A reply echoes the random
/// number of its request, which proves that the reply was sent after that number was chosen.
@NullMarked
package io.murmur.cluster.bootstrap.message;

import org.jspecify.annotations.NullMarked;
