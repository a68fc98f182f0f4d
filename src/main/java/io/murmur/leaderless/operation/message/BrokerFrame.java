package io.murmur.leaderless.operation.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// A message between the publish/subscribe brokers of two nodes. It carries one segment of the sender's stream, and
/// acknowledges the stream in the opposite direction.
///
/// @param boot identifies the sender's process
/// @param stream the number of the stream, which increases with each stream from that process to the receiver. It is
///     0 if the frame has no segment
/// @param sequence the number of the segment in its stream, starting at 0
/// @param wantsReceipt whether the receiver must reply with a receipt
public record BrokerFrame(long boot, long stream, long sequence, Value segment, boolean wantsReceipt, Receipt receipt)
        implements Message {

    /// Reports how much of a stream a node has received.
    ///
    /// @param boot identifies the process that sends the stream
    /// @param segments the number of segments that have arrived without a gap
    /// @param updates the number of updates that have taken effect
    public record Receipt(long boot, long stream, long segments, long updates) {}

    public void writeTo(BytesWriter out) {
        out.i64(boot).varint(stream).varint(sequence).shared(segment.bytes()).u8(wantsReceipt ? 1 : 0);
        out.i64(receipt.boot())
                .varint(receipt.stream())
                .varint(receipt.segments())
                .varint(receipt.updates());
    }

    /// Decodes a frame.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static BrokerFrame readFrom(BytesReader in) {
        return new BrokerFrame(
                in.i64(),
                in.varint(),
                in.varint(),
                Value.ofOwned(in.bytes()),
                // A flag: `count(1)` accepts only 0 and 1.
                in.count(1) == 1,
                new Receipt(in.i64(), in.varint(), in.varint(), in.varint()));
    }
}
