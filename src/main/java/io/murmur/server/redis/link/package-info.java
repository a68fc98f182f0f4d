/// The commands with which the nodes of a linked cluster reach this one. The entry point is [LinkCommands].
@NullMarked
package io.murmur.server.redis.link;

import org.jspecify.annotations.NullMarked;
