package io.murmur.messaging.monitor;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// A message from the [Monitors] of one node to those of another. Messages may be lost.
sealed interface MonitorMessage {

    int PROBE = 1;
    int LINES = 2;

    /// Requests the lines of the next few seconds. The reply is a [Lines] message, which may be empty.
    record Probe() implements MonitorMessage {}

    /// Consecutive lines of a [Feed].
    ///
    /// @param feed the id of the feed
    /// @param first the number of lines that the feed has sent or dropped before these
    /// @param text the lines, as [MonitorLines] encodes them
    record Lines(long feed, long first, int count, Value text) implements MonitorMessage {}

    default byte[] encode() {
        BytesWriter out = new BytesWriter(32);
        switch (this) {
            case Probe() -> out.u8(PROBE);
            case Lines(var feed, var first, var count, var text) ->
                out.u8(LINES).i64(feed).varint(first).varint(count).shared(text.bytes());
        }
        return out.toByteArray();
    }

    /// Decodes a message.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    static MonitorMessage decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int tag = in.u8();
        MonitorMessage message = switch (tag) {
            case PROBE -> new Probe();
            case LINES -> new Lines(in.i64(), in.varint(), in.count(Integer.MAX_VALUE), Value.ofOwned(in.bytes()));
            default -> throw new MalformedBytes("unknown type of monitor message: " + tag);
        };
        in.expectEnd();
        return message;
    }
}
