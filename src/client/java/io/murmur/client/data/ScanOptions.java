package io.murmur.client.data;

import java.util.List;

/// The filter and the page size of a scan, such as `ScanOptions.ALL.match("user:*").count(1000)`. Each method returns
/// a new object.
public final class ScanOptions {
    /// No filter, and the server's small default page size.
    public static final ScanOptions ALL = new ScanOptions(List.of());

    private final List<Object> words;

    private ScanOptions(List<Object> words) {
        this.words = words;
    }

    /// Returns only the keys, fields or members that match a pattern, such as `user:*`.
    public ScanOptions match(String pattern) {
        return new ScanOptions(Options.with(words, "MATCH", pattern));
    }

    /// Examines about this many elements for each page.
    public ScanOptions count(long count) {
        return new ScanOptions(Options.with(words, "COUNT", count));
    }

    /// Returns only the keys of one type, such as `hash`. Only a scan of keys has this option.
    public ScanOptions type(String type) {
        return new ScanOptions(Options.with(words, "TYPE", type));
    }

    /// Returns the words that are added to the command.
    public List<Object> words() {
        return words;
    }
}
