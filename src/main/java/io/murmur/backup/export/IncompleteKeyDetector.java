package io.murmur.backup.export;

import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LoadingMark;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Passes keys on to another [KeySink], and counts those that a restore or an import has loaded only in part. Such
/// keys have a [LoadingMark]. Not thread-safe.
final class IncompleteKeyDetector implements KeySink {

    private final KeySink delegate;
    private long incompleteCount;
    private long incompleteCountAtMark;

    /// The name of the first incomplete key. It is valid only if [#incompleteCount] is above zero.
    private String firstIncompleteKey = "";

    IncompleteKeyDetector(KeySink delegate) {
        this.delegate = delegate;
    }

    @Override
    public void mark() throws IOException {
        incompleteCountAtMark = incompleteCount;
        delegate.mark();
    }

    @Override
    public void rewind() throws IOException, CommandFailed, InterruptedException {
        incompleteCount = incompleteCountAtMark;
        delegate.rewind();
    }

    @Override
    public void beginPart(String namespace, int part) {
        delegate.beginPart(namespace, part);
    }

    @Override
    public void add(DumpedKey key) throws IOException, CommandFailed, InterruptedException {
        if (LoadingMark.isOn(key)) {
            firstIncompleteKey = incompleteCount == 0 ? key.key().toString() : firstIncompleteKey;
            incompleteCount++;
        }
        delegate.add(key);
    }

    @Override
    public void endPart() throws IOException {
        delegate.endPart();
    }

    /// Returns a warning for the user, or null if no key was incomplete.
    @Nullable
    String warning() {
        if (incompleteCount == 0) {
            return null;
        }
        return "Warning: an unfinished restore or import has loaded only a part of " + KeyNames.count(incompleteCount)
                + ", for example " + KeyNames.printable(firstIncompleteKey)
                + ". Run that restore or import again, and then run this command again.";
    }
}
