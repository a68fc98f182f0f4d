package io.murmur.client.data;

import java.util.List;

/// Selects the old entries that are removed from a stream.
public final class StreamTrim {
    private final List<Object> words;

    private StreamTrim(Object... words) {
        this.words = List.of(words);
    }

    /// Keeps only this number of the newest entries.
    public static StreamTrim maxLength(long length) {
        return new StreamTrim("MAXLEN", length);
    }

    /// Keeps only the entries with this id or a higher one.
    public static StreamTrim minId(String id) {
        return new StreamTrim("MINID", id);
    }

    /// Returns a copy that allows the server to keep some more entries (`~`).
    public StreamTrim approximately() {
        return new StreamTrim(words.get(0), "~", words.get(words.size() - 1));
    }

    /// Returns the words that are added to the command.
    public List<Object> words() {
        return words;
    }
}
