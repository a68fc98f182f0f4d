package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys of several parts of a backup, one part after the other. It prefetches a few parts, because each
/// small part would otherwise wait for a round trip to the target.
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

    /// Returns the next key, or null after the last key.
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
                throw files.damaged(manifestFile, "has a key count that does not match its chunks");
            }
            open.removeFirst();
            finished++;
            keysOfPart = 0;
        }
        return null;
    }
}
