package io.murmur.engine.feed;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.keyspace.Cause;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One change, as a Redis command without conditions, relative times or chance.
///
/// @param key the first key of the command, in the database that the command must run in. Its name is empty if the
///     command has no key
/// @param lastValue the value of an expired string, or null
public record Effect(
        Key key, Cause cause, Request command, @Nullable Value lastValue) {

    private static final List<Cause> CAUSES = List.of(Cause.values());

    /// Returns the approximate size.
    public long bytes() {
        long bytes = key.length() + (lastValue == null ? 0L : lastValue.length());
        for (int i = 0; i < command.size(); i++) {
            bytes += command.bytesAt(i).length + Integer.BYTES;
        }
        return bytes;
    }

    void writeTo(BytesWriter out) {
        out.bytes(key.bytes()).u8(CAUSES.indexOf(cause)).varint(command.size());
        for (int i = 0; i < command.size(); i++) {
            out.shared(command.bytesAt(i));
        }
        out.u8(lastValue == null ? 0 : 1);
        if (lastValue != null) {
            out.shared(lastValue.bytes());
        }
    }

    static Effect readFrom(BytesReader in) {
        Key key = Key.ofOwned(in.bytes());
        Cause cause = CAUSES.get(in.count(CAUSES.size() - 1));
        byte[][] words = new byte[in.count(in.remaining())][];
        Arrays.setAll(words, _ -> in.bytes());
        if (words.length == 0) {
            throw new MalformedBytes("an effect has no command");
        }
        return new Effect(key, cause, Request.ofBytes(words), in.u8() == 0 ? null : Value.ofOwned(in.bytes()));
    }
}
