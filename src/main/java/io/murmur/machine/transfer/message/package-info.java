/// The messages for transferring a large message in pieces. Start with [ChunkMessage]. `transport.wire.message`
/// encodes them.
@NullMarked
package io.murmur.machine.transfer.message;

import org.jspecify.annotations.NullMarked;
