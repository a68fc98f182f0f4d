package io.murmur.engine.stream;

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

/// One change, as a Redis command without conditions, relative times or randomness.
///
/// @param key the first key of the command, in the database that the command must run in. Its name is empty if the
///     command has no key
/// @param lastValue the value of an expired string, or null
public record Effect(
        Key key, Cause cause, Request command, @Nullable Value lastValue) {

    private static final List<Cause> CAUSES = List.of(Cause.values());
    private static final int HAS_OWN_KEY = 1;
    private static final int HAS_LAST_VALUE = 2;

    /// Returns the approximate size.
    public long bytes() {
        long bytes = key.length() + (lastValue == null ? 0L : lastValue.length());
        for (int i = 0; i < command.size(); i++) {
            bytes += command.bytesAt(i).length + Integer.BYTES;
        }
        return bytes;
    }

    /// Most commands have the key as their first argument, so it is stored only once.
    public void writeTo(BytesWriter out) {
        byte[] name = key.name();
        boolean hasOwnKey = command.size() < 2 || !Arrays.equals(name, command.bytesAt(1));
        out.u8(key.database())
                .u8(CAUSES.indexOf(cause))
                .u8((hasOwnKey ? HAS_OWN_KEY : 0) | (lastValue == null ? 0 : HAS_LAST_VALUE))
                .varint(command.size());
        for (int i = 0; i < command.size(); i++) {
            out.shared(command.bytesAt(i));
        }
        if (hasOwnKey) {
            out.shared(name);
        }
        if (lastValue != null) {
            out.shared(lastValue.bytes());
        }
    }

    /// Returns the cause in the result of [#writeTo].
    static Cause causeIn(BytesReader in) {
        return CAUSES.get(in.skip(1).count(CAUSES.size() - 1));
    }

    public static Effect readFrom(BytesReader in) {
        int database = in.count(Key.DATABASES - 1);
        Cause cause = CAUSES.get(in.count(CAUSES.size() - 1));
        int flags = in.u8();
        byte[][] words = new byte[in.count(in.remaining())][];
        Arrays.setAll(words, _ -> in.bytes());
        boolean hasOwnKey = (flags & HAS_OWN_KEY) != 0;
        if (words.length < (hasOwnKey ? 1 : 2)) {
            throw new MalformedBytes("an effect lacks its command or its key");
        }
        return new Effect(
                Key.inDatabase(database, hasOwnKey ? in.bytes() : words[1]),
                cause,
                Request.ofBytes(words),
                (flags & HAS_LAST_VALUE) == 0 ? null : Value.ofOwned(in.bytes()));
    }
}
