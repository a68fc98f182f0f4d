package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.List;

/// What the client's node gets back for a [Program].
///
/// @param notices the keyspace events and messages that the client's node publishes
public record ProgramResult(List<Notice> notices, Reply reply) {

    public ProgramResult {
        notices = List.copyOf(notices);
    }

    Value encode() {
        BytesWriter out = new BytesWriter(32);
        Notice.write(notices, out);
        ReplyFormat.write(reply, out);
        return Value.ofOwned(out.toByteArray());
    }

    /// Decodes a result.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a result
    public static ProgramResult decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        return new ProgramResult(Notice.read(in), ReplyFormat.read(in));
    }

    /// Decodes only the notices of a result.
    public static List<Notice> noticesOf(Value encoded) {
        return Notice.read(new BytesReader(encoded.bytes()));
    }
}
