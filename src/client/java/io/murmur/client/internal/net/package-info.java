/// The client's sockets, which run on one Netty thread. This package is not part of the public API. Start reading at
/// [EventLoopClient].
@NullMarked
package io.murmur.client.internal.net;

import org.jspecify.annotations.NullMarked;
