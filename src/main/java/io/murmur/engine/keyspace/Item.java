package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;

/// The stored row of a key: its content and its expiry time.
///
/// @param expiresAt the expiry time in wall-clock milliseconds, or [#NEVER]
/// @param fieldExpiry a summary of the expiry times of the fields, if the key is a hash
public record Item(Content content, long expiresAt, FieldExpiry fieldExpiry) {

    public static final long NEVER = Long.MAX_VALUE;

    private static final int OVERHEAD_BYTES = 32;

    // The type tags with which an encoded item begins.
    private static final int TEXT = 1;
    private static final int EXPIRING_TEXT = 2;
    private static final int HEAD = 3;
    private static final int HEAD_WITH_FIELD_EXPIRY = 4;

    /// Creates an item that has no expiring fields.
    public Item(Content content, long expiresAt) {
        this(content, expiresAt, FieldExpiry.NONE);
    }

    /// Creates a string that does not expire.
    public static Item text(byte[] bytes) {
        return new Item(new Content.Text(Value.ofOwned(bytes)), NEVER);
    }

    /// Returns the approximate size of the item in bytes, both in memory and in a message.
    public long weight() {
        return content.value().length() + (long) OVERHEAD_BYTES;
    }

    public boolean expires() {
        return expiresAt != NEVER;
    }

    /// Returns the time at which the key ceases to exist: its own expiry time or that of its last field, whichever
    /// is earlier.
    public long endsAt() {
        return Math.min(expiresAt, fieldExpiry.latest());
    }

    /// Returns the time at which the key or its first field expires. At that time the row must be deleted or
    /// changed.
    public long dueAt() {
        return Math.min(expiresAt, fieldExpiry.earliest());
    }

    public boolean hasEndedAt(long wallMillis) {
        return endsAt() <= wallMillis;
    }

    /// Returns a copy of this item with a different expiry time.
    public Item withExpiry(long expiryMillis) {
        return new Item(content, expiryMillis, fieldExpiry);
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
            case Content.Head(var type, var value) -> {
                out.u8(fieldExpiry.hasAny() ? HEAD_WITH_FIELD_EXPIRY : HEAD);
                out.u8(type.letter()).shared(value.bytes()).i64(expiresAt);
                if (fieldExpiry.hasAny()) {
                    out.i64(fieldExpiry.earliest()).i64(fieldExpiry.latest());
                }
            }
        }
    }

    public static Item readFrom(BytesReader in) {
        int tag = in.u8();
        return switch (tag) {
            case TEXT -> text(in.bytes());
            case EXPIRING_TEXT -> {
                long expiryMillis = in.i64();
                yield text(in.bytes()).withExpiry(expiryMillis);
            }
            case HEAD, HEAD_WITH_FIELD_EXPIRY ->
                new Item(
                        new Content.Head(CollectionType.fromLetter(in.u8()), Value.ofOwned(in.bytes())),
                        in.i64(),
                        tag == HEAD ? FieldExpiry.NONE : new FieldExpiry(in.i64(), in.i64()));
            default -> throw new MalformedBytes("no item has the number " + tag);
        };
    }
}
