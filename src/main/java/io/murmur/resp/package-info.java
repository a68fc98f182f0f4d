/// Implements the Redis protocol (RESP): it decodes requests, encodes replies, and holds the metadata of every
/// command.
///
/// [RequestDecoder] can resume at any byte, and never holds more memory than its limits allow. [ReplyEncoder] encodes
/// a [Reply] in either [RespVersion]. [CommandTable] holds the contents of `commands.txt`. This package opens no
/// sockets and executes no commands; `io.murmur.server.redis` does both.
///
/// The implementation follows the "Redis serialization protocol specification" (RESP2 and RESP3) and the behaviour of
/// Redis 7.
@NullMarked
package io.murmur.resp;

import org.jspecify.annotations.NullMarked;
