package io.murmur.leaderless.operation.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// What goes between the brokers of two nodes for publish and subscribe: a segment of the sender's stream, and
/// how far the sender has come in the stream of the receiver.
///
/// @param boot of the sender's process
/// @param stream rises with each stream from that process to the receiver; 0 if there is no segment
/// @param sequence number of the segment in its stream, from 0
/// @param wantsReceipt whether the receiver must answer
public record BrokerFrame(long boot, long stream, long sequence, Value segment, boolean wantsReceipt, Receipt receipt)
        implements Message {

    /// Progress in a stream.
    ///
    /// @param boot of the process that sends the stream
    /// @param segments how many have arrived without a gap
    /// @param updates how many have taken effect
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
                in.count(1) == 1,
                new Receipt(in.i64(), in.varint(), in.varint(), in.varint()));
    }
}
