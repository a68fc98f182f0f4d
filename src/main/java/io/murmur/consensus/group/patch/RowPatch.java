package io.murmur.consensus.group.patch;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// The change of one row in a log entry, relative to the previous row of its key.
///
/// @param baseIndex the index of the entry that wrote the previous row
/// @param item the new item with its type, size and expiry times, but with a [BytePatch] in place of its bytes
record RowPatch(long baseIndex, Item item) {

    /// The first byte of an encoded patch. The encoding of an item never starts with it.
    static final int TAG = 0x80;

    /// Creates the patch that turns `base` into `changed`.
    ///
    /// @param difference the [BytePatch] between their bytes
    static RowPatch of(Row base, Item changed, byte[] difference) {
        return new RowPatch(base.index(), withBytes(changed, difference));
    }

    /// Returns the new item, or null if `base` is not the row for which this patch was made.
    @Nullable
    Item applyTo(Row base) {
        byte[] bytes = base.index() == baseIndex ? BytePatch.apply(bytesOf(base.item()), bytesOf(item)) : null;
        return bytes == null ? null : withBytes(item, bytes);
    }

    static byte[] bytesOf(Item item) {
        return item.content().value().bytes();
    }

    private static Item withBytes(Item item, byte[] bytes) {
        Content content = switch (item.content()) {
            case Content.Text _ -> new Content.Text(Value.ofOwned(bytes));
            case Content.Head head -> new Content.Head(head.type(), Value.ofOwned(bytes));
        };
        return item.withContent(content);
    }

    void writeTo(BytesWriter out) {
        item.writeTo(out.u8(TAG).varint(baseIndex));
    }

    /// Decodes a patch. The next byte must be [#TAG].
    static RowPatch readFrom(BytesReader in) {
        return new RowPatch(in.skip(1).varint(), Item.readFrom(in));
    }
}
