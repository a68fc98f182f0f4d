package io.murmur.backup.archive;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.List;

/// Consecutive entries of one stream of a change feed.
///
/// @param from the position before the entries
/// @param to the position after them. It equals `from` if there are none
/// @param completeMillis all changes of the stream up to this time are at or before `to`
public record FeedPage(String stream, String from, String to, long completeMillis, List<Entry> entries) {

    /// An id, and each name of a field followed by its value.
    public record Entry(String id, List<byte[]> fields) {

        public long bytes() {
            return id.length()
                    + fields.stream()
                            .mapToLong(field -> field.length + Long.BYTES)
                            .sum();
        }
    }

    public static byte[] encode(List<FeedPage> pages) {
        BytesWriter out = new BytesWriter(1 << 12);
        ManifestFormat.list(out, pages, page -> {
            List.of(page.stream, page.from, page.to).forEach(text -> ManifestFormat.text(out, text));
            ManifestFormat.list(
                    out.i64(page.completeMillis),
                    page.entries,
                    entry -> ManifestFormat.list(ManifestFormat.text(out, entry.id), entry.fields, out::bytes));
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
                        ManifestFormat.list(
                                in,
                                _ -> new Entry(ManifestFormat.text(in), ManifestFormat.list(in, BytesReader::bytes)))));
        in.expectEnd();
        return pages;
    }
}
