/// Large messages: what does not fit into a frame travels in pieces, as far as the receiver has memory for it.
///
/// ```
/// sender    Offered            Sent Sent Sent Sent    Sent ...               Sent
/// receiver            Granted                  Granted Granted ...   Granted (all): complete
/// ```
///
/// Frames arrive in order, and all of them, except when a connection breaks. So one rule is enough against
/// loss: after a pause without an answer, the sender repeats what was not acknowledged. Messages are opaque
/// bytes here.
///
/// Invariants:
/// - A receiver holds at most its room, however much is offered.
/// - What arrives is byte for byte what was submitted, in the very process it was meant for.
/// - As long as one piece has never been sent, the message surely was not delivered.
/// - Every transfer ends in bounded time.
///
/// A message is received at most once while the receiver remembers its end ([TransferLimits#endedMax]). Later
/// it may be received twice, as one in a frame may: merges, requests that write and replies bear that.
///
/// Entry classes: [ChunkSender] and [ChunkReceiver], one of each per node. What is not here: the bytes of
/// messages, and who decides that one is too large for a frame (`io.murmur.wire.LargeMessages`).
@NullMarked
package io.murmur.machine.transfer;

import org.jspecify.annotations.NullMarked;
