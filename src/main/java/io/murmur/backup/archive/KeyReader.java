package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys of several parts, one part after the other. It opens a few parts ahead, since small parts would
/// otherwise cost a round trip to the target each.
public final class KeyReader {

    private static final int OPEN_MAX = 4;

    private final SealedFiles files;
    private final String manifestFile;
    private final List<Manifest.Part> parts;
    private final Deque<PartReader> open = new ArrayDeque<>();
    private int finished;
    private long keysOfPart;

    KeyReader(SealedFiles files, String manifestFile, List<Manifest.Part> parts) {
        this.files = files;
        this.manifestFile = manifestFile;
        this.parts = parts;
    }

    /// The next key; null after the last one.
    ///
    /// @throws DamagedFile if a chunk is missing or damaged
    public @Nullable DumpedKey next() throws IOException {
        while (finished < parts.size()) {
            while (open.size() < Math.min(OPEN_MAX, parts.size() - finished)) {
                open.add(new PartReader(files, parts.get(finished + open.size()).layers()));
            }
            DumpedKey key = open.getFirst().next();
            if (key != null) {
                keysOfPart++;
                return key;
            } else if (keysOfPart != parts.get(finished).keys()) {
                throw files.damaged(manifestFile, "counts other keys than its chunks have");
            }
            open.removeFirst();
            finished++;
            keysOfPart = 0;
        }
        return null;
    }
}
