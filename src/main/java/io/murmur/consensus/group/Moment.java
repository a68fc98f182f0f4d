package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.resp.Reply;
import java.util.List;

/// A point in the history of one group.
///
/// @param wallMillis the time that decides which keys have expired
/// @param index a committed log index. Every later change has a higher one
public record Moment(long wallMillis, long index) {

    /// The same log index with the time that the coordinator has chosen.
    public Moment at(long millis) {
        return new Moment(millis, index);
    }

    Reply asReply() {
        return Reply.listing(Reply.number(wallMillis), Reply.number(index));
    }

    public static Moment of(Reply reply) {
        List<Reply> parts = ((Reply.Listing) reply).elements();
        return new Moment(((Reply.Whole) parts.get(0)).value(), ((Reply.Whole) parts.get(1)).value());
    }

    void writeTo(BytesWriter out) {
        out.i64(wallMillis).varint(index);
    }

    static Moment readFrom(BytesReader in) {
        return new Moment(in.i64(), in.varint());
    }
}
