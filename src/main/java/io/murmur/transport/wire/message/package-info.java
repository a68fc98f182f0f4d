/// The tags and the binary encoding of all messages between nodes (`src/main/java/io/murmur/transport/wire/FORMATS.md`,
/// "Frames").
///
/// Invariants:
///
/// - A tag is never reused for another message, and the encoding of a body never changes. A changed message gets a
///   new tag.
/// - Every body begins with a correlation number.
/// - A decoder allocates no memory for a count or a length that the remaining bytes cannot hold.
/// - Corrupt bytes cause [io.murmur.bytes.MalformedBytes], and no other exception.
///
/// Start with [MessageKind], the table of all messages. `io.murmur.transport.wire` encodes the frame around the bodies.
@NullMarked
package io.murmur.transport.wire.message;

import org.jspecify.annotations.NullMarked;
