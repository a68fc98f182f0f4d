/// Tests of the binary format of messages between nodes: reading what was written, compatibility with earlier
/// versions, and malformed bytes.
@NullMarked
package io.murmur.transport.wire;

import org.jspecify.annotations.NullMarked;
