package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// A key's content and its end.
///
/// @param expiresAt wall milliseconds, or [#NEVER]
public record Item(Content content, long expiresAt) {

    public static final long NEVER = Long.MAX_VALUE;

    private static final int OVERHEAD_BYTES = 32;

    private static final int TEXT = 1;
    private static final int EXPIRING_TEXT = 2;
    private static final int HEAD = 3;

    /// A string that does not expire.
    public static Item text(byte[] bytes) {
        return new Item(new Content.Text(Value.ofOwned(bytes)), NEVER);
    }

    /// About how many bytes it takes, in memory and in a message.
    public long weight() {
        return content.value().length() + (long) OVERHEAD_BYTES;
    }

    public boolean expires() {
        return expiresAt != NEVER;
    }

    public boolean hasEndedAt(long wallMillis) {
        return expiresAt <= wallMillis;
    }

    /// The same content with another end.
    public Item until(long end) {
        return new Item(content, end);
    }

    public void writeTo(BytesWriter out) {
        switch (content) {
            case Content.Text(var value) -> {
                out.u8(expires() ? EXPIRING_TEXT : TEXT);
                if (expires()) {
                    out.i64(expiresAt);
                }
                out.shared(value.bytes());
            }
            case Content.Head(var type, var value) ->
                out.u8(HEAD).u8(type.letter()).shared(value.bytes()).i64(expiresAt);
        }
    }

    public static Item readFrom(BytesReader in) {
        int kind = in.u8();
        return switch (kind) {
            case TEXT -> text(in.bytes());
            case EXPIRING_TEXT -> {
                long end = in.i64();
                yield text(in.bytes()).until(end);
            }
            case HEAD -> new Item(new Content.Head(CollectionType.of(in.u8()), Value.ofOwned(in.bytes())), in.i64());
            default -> throw new MalformedBytes("no item has the number " + kind);
        };
    }
}
