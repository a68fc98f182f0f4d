/// The encoding of frames, which are batches of protocol messages from one node to another
/// (`src/main/java/io/murmur/transport/wire/FORMATS.md`, "Frames").
///
/// A frame names its cluster, its sender and its receiver, each node with its incarnation and boot number. It
/// therefore needs no actor reference, and can be validated on its own, wherever and however late it arrives.
///
/// Invariants:
///
/// - The first byte is the format, in all versions.
/// - A frame is accepted as a whole or dropped as a whole.
/// - Received bytes never cause an exception, or an allocation larger than a small multiple of the frame.
/// - Equal messages give equal bytes.
///
/// Start with [FrameEncoder] and [FrameDecoder]. [LargeMessages] handles messages that do not fit into a frame, and
/// [FrameSerializer] passes frames to Pekko. `io.murmur.transport.wire.message` encodes the bodies of messages, and
/// `io.murmur.actor` decides when frames are sent.
@NullMarked
package io.murmur.transport.wire;

import org.jspecify.annotations.NullMarked;
