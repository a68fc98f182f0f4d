package io.murmur.backup.export;

import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LoadingMark;
import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Passes keys on to another [KeySink], and counts those that a restore or an import has loaded only in part. Such
/// keys have a special expiry time in the distant future, the [LoadingMark]. Not thread-safe.
final class IncompleteKeyDetector implements KeySink {

    private final KeySink sink;
    private long count;
    private long countAtMark;

    /// The name of the first incomplete key. It is valid only if [#count] is above zero.
    private String example = "";

    IncompleteKeyDetector(KeySink sink) {
        this.sink = sink;
    }

    @Override
    public void mark() throws IOException {
        countAtMark = count;
        sink.mark();
    }

    @Override
    public void rewind() throws IOException {
        count = countAtMark;
        sink.rewind();
    }

    @Override
    public void beginPart(String namespace, int part) {
        sink.beginPart(namespace, part);
    }

    @Override
    public void add(DumpedKey key) throws IOException {
        if (LoadingMark.isFarMark(key.expiresAt())) {
            example = count == 0 ? key.key().toString() : example;
            count++;
        }
        sink.add(key);
    }

    @Override
    public void endPart() throws IOException {
        sink.endPart();
    }

    /// Returns a warning for the user, or null if no key was incomplete.
    @Nullable
    String warning() {
        if (count == 0) {
            return null;
        }
        return "Warning: an unfinished restore or import has loaded only a part of " + KeyNames.count(count)
                + ", for example " + KeyNames.printable(example)
                + ". Run that restore or import again, and then run this command again.";
    }
}
