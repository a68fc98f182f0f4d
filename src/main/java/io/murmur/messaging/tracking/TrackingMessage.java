package io.murmur.messaging.tracking;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// A message from the [Tracking] of one node to that of another. Messages may be lost.
sealed interface TrackingMessage {
    int PROBE = 1;
    int ANSWER = 2;
    int CHANGED = 3;
    int FLUSHED = 4;

    /// Requests the changes of the next few seconds, and an [Answer].
    ///
    /// @param nanos the sender's monotonic time
    record Probe(long nanos) implements TrackingMessage {}

    /// A message of a feed (see [Feeds]). The messages of a feed have consecutive numbers, so that the receiver
    /// notices a loss.
    sealed interface Numbered extends TrackingMessage {
        long number();
    }

    /// The reply to a [Probe]. It is sent after all changes that were stored before the probe arrived.
    ///
    /// @param nanos the time from that probe
    record Answer(long number, long nanos) implements Numbered {}

    /// A key has changed.
    ///
    /// @param writer see [Tracking#changed]
    record Changed(long number, Value name, long writer) implements Numbered {}

    /// A client has flushed a database.
    record Flushed(long number) implements Numbered {}

    default byte[] encode() {
        BytesWriter out = new BytesWriter(64);
        switch (this) {
            case Probe(var nanos) -> out.u8(PROBE).i64(nanos);
            case Answer(var number, var nanos) -> out.u8(ANSWER).i64(number).i64(nanos);
            case Changed(var number, var name, var writer) ->
                out.u8(CHANGED).i64(number).bytes(name.bytes()).i64(writer);
            case Flushed(var number) -> out.u8(FLUSHED).i64(number);
        }
        return out.toByteArray();
    }

    /// Decodes a message.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    static TrackingMessage decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int tag = in.u8();
        TrackingMessage message = switch (tag) {
            case PROBE -> new Probe(in.i64());
            case ANSWER -> new Answer(in.i64(), in.i64());
            case CHANGED -> new Changed(in.i64(), Value.ofOwned(in.bytes()), in.i64());
            case FLUSHED -> new Flushed(in.i64());
            default -> throw new MalformedBytes("unknown type of tracking message: " + tag);
        };
        in.expectEnd();
        return message;
    }
}
