/// The sockets of the client, on one thread of Netty. It is not part of the public API. Entry: [EventLoopClient].
@NullMarked
package io.murmur.client.internal.net;

import org.jspecify.annotations.NullMarked;
