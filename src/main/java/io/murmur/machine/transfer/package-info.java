/// The transfer of large messages. A message that does not fit into a frame is sent in pieces, when the receiver has
/// memory for it.
///
/// ```
/// sender    Offered            Sent Sent Sent Sent    Sent ...               Sent
/// receiver            Granted                  Granted Granted ...   Granted (all): complete
/// ```
///
/// Frames arrive in order and without loss, except when a connection breaks. One rule is therefore enough to handle
/// loss: after a timeout without a reply, the sender resends everything that was not acknowledged. This package
/// treats messages as opaque bytes.
///
/// Invariants:
///
/// - However much is offered, a receiver holds at most its memory limit and one oversized message.
/// - A message arrives byte for byte as it was submitted, and only in the process that it was meant for.
/// - As long as some piece has never been sent, the message has certainly not been delivered.
/// - Every transfer ends in bounded time.
///
/// A message is received at most once while the receiver remembers the ended transfer ([TransferLimits#endedMax]).
/// Later it may be received twice, like a message in a frame. Merges, write requests and replies all tolerate
/// duplicates.
///
/// Start with [ChunkSender] and [ChunkReceiver]. Each node has one of each. `transport.wire.LargeMessages` encodes
/// the messages that are too large for a frame, and passes them to these classes.
@NullMarked
package io.murmur.machine.transfer;

import org.jspecify.annotations.NullMarked;
