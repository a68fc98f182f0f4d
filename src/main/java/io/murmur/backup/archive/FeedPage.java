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
public record FeedPage(String stream, String from, String to, long completeMillis, List<Entry> entries) {

    /// An entry with its id.
    ///
    /// @param stored the result of `FeedEntry.toStored`
    public record Entry(String id, Value stored) {
        private static final int OVERHEAD_BYTES = 128;

        /// Returns the approximate memory.
        public long bytes() {
            return OVERHEAD_BYTES + (long) stored.length();
        }
    }

    public static byte[] encode(List<FeedPage> pages) {
        BytesWriter out = new BytesWriter(1 << 12);
        ManifestFormat.list(out, pages, page -> {
            List.of(page.stream, page.from, page.to).forEach(text -> ManifestFormat.text(out, text));
            ManifestFormat.list(
                    out.i64(page.completeMillis),
                    page.entries,
                    entry -> ManifestFormat.text(out, entry.id).shared(entry.stored.bytes()));
        });
        return out.toByteArray();
    }

    /// Reads the result of [#encode].
    ///
    /// @throws MalformedBytes if these are not the bytes of pages
    public static List<FeedPage> decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        List<FeedPage> pages = ManifestFormat.list(
                in,
                _ -> new FeedPage(
                        ManifestFormat.text(in),
                        ManifestFormat.text(in),
                        ManifestFormat.text(in),
                        in.i64(),
                        ManifestFormat.list(in, _ -> new Entry(ManifestFormat.text(in), Value.ofOwned(in.bytes())))));
        in.expectEnd();
        return pages;
    }
}
