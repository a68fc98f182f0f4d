package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;

/// The reply to a command, as stored in a log entry. If the caller retries the command, any later leader returns this
/// reply instead of executing the command again.
///
/// @param number the caller's sequence number for the command
/// @param floor the lowest command number for which the caller still awaited a reply. Replicas drop the replies below
///     it
public record Result(Caller caller, long number, long floor, Reply reply) {

    void writeTo(BytesWriter out) {
        caller.writeTo(out);
        // The floor is written as its distance from the number, which makes a shorter varint.
        out.varint(number).varint(number - floor);
        ReplyFormat.write(reply, out);
    }

    static Result readFrom(BytesReader in) {
        Caller caller = Caller.readFrom(in);
        long number = in.varint();
        return new Result(caller, number, number - in.varint(), ReplyFormat.read(in));
    }
}
