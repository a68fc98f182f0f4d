package io.murmur.backup.archive;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.List;

/// Consecutive entries of one stream of a change feed.
///
/// @param from the position before the entries
/// @param to the position after them. It equals `from` if there are none
/// @param completeMillis all changes of the stream up to this time are at or before `to`
/// @param packed the entries, for [PackedEntries]
public record FeedPage(String stream, EntryPosition from, EntryPosition to, long completeMillis, Value packed) {

    /// Returns a page without entries.
    public static FeedPage at(String stream, EntryPosition position, long completeMillis) {
        return new FeedPage(stream, position, position, completeMillis, Value.EMPTY);
    }

    /// Returns the page without entries that follows this one.
    public FeedPage end() {
        return at(stream, to, completeMillis);
    }

    public PackedEntries entries() {
        return new PackedEntries(packed);
    }

    boolean hasFlush() {
        for (PackedEntries entries = entries(); entries.next(); ) {
            if (entries.isOfFlush()) {
                return true;
            }
        }
        return false;
    }

    static byte[] encode(List<FeedPage> pages) {
        BytesWriter out = new BytesWriter(1 << 12);
        ManifestFormat.list(out, pages, page -> {
            List.of(page.stream, page.from.toString(), page.to.toString())
                    .forEach(text -> ManifestFormat.text(out, text));
            out.i64(page.completeMillis).shared(page.packed.bytes());
        });
        return out.toByteArray();
    }

    /// Reads the result of [#encode], or the file of a [chain][Chains].
    static List<FeedPage> decode(byte[] bytes, boolean isOfChain) {
        BytesReader in = new BytesReader(bytes);
        List<FeedPage> pages = ManifestFormat.list(
                in,
                _ -> new FeedPage(
                        ManifestFormat.text(in),
                        readPosition(in),
                        readPosition(in),
                        in.i64(),
                        Value.ofOwned(isOfChain ? packList(in) : in.bytes())));
        in.expectEnd();
        return pages;
    }

    private static byte[] packList(BytesReader in) {
        BytesWriter out = new BytesWriter(0);
        for (int left = in.count(in.remaining()); left > 0; left--) {
            PackedEntries.write(out, readPosition(in), in.bytes());
        }
        return out.toByteArray();
    }

    private static EntryPosition readPosition(BytesReader in) {
        return EntryPosition.parse(ManifestFormat.text(in));
    }
}
