package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.resp.Reply;
import java.util.List;

/// A point in the history of one group, as a time and a log position. A transaction across groups gets one from each
/// group in its first round, and later checks that keys have not changed since.
///
/// @param wallMillis the time that decides which keys have expired
/// @param index a committed log index. Every later change has a higher index
public record Moment(long wallMillis, long index) {

    /// Returns a moment with the same log index, and with the time that the coordinator has chosen.
    public Moment withWallMillis(long newWallMillis) {
        return new Moment(newWallMillis, index);
    }

    public Reply asReply() {
        return Reply.array(Reply.number(wallMillis), Reply.number(index));
    }

    public static Moment of(Reply reply) {
        List<Reply> parts = ((Reply.Array) reply).elements();
        return new Moment(((Reply.Int) parts.get(0)).value(), ((Reply.Int) parts.get(1)).value());
    }

    void writeTo(BytesWriter out) {
        out.i64(wallMillis).varint(index);
    }

    static Moment readFrom(BytesReader in) {
        return new Moment(in.i64(), in.varint());
    }
}
