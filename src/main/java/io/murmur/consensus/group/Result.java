package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;

/// The answer to a command that has changed something, as it stands in the log. Whoever leads next gives it again when
/// the command is sent again.
///
/// @param number of the command among those of its caller
/// @param floor the caller waits for no answer below this number
record Result(Caller caller, long number, long floor, Reply reply) {

    void writeTo(BytesWriter out) {
        caller.writeTo(out);
        out.varint(number).varint(number - floor);
        ReplyFormat.write(reply, out);
    }

    static Result readFrom(BytesReader in) {
        Caller caller = Caller.readFrom(in);
        long number = in.varint();
        return new Result(caller, number, number - in.varint(), ReplyFormat.read(in));
    }
}
