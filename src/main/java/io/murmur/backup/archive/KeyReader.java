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

    private static final int OPEN_PARTS_MAX = 4;

    private final SealedFiles files;
    private final String manifestFile;
    private final List<Manifest.Part> parts;
    private final Deque<PartReader> openParts = new ArrayDeque<>();
    private int finishedPartCount;
    private long keysReadFromPart;

    KeyReader(SealedFiles files, String manifestFile, List<Manifest.Part> parts) {
        this.files = files;
        this.manifestFile = manifestFile;
        this.parts = parts;
    }

    /// Returns the next key, or null after the last key.
    ///
    /// @throws DamagedFile if a chunk is missing or damaged
    public @Nullable DumpedKey next() throws IOException {
        while (finishedPartCount < parts.size()) {
            // Open the next few parts. A new reader immediately starts to download its first chunks.
            while (openParts.size() < Math.min(OPEN_PARTS_MAX, parts.size() - finishedPartCount)) {
                openParts.add(new PartReader(
                        files, parts.get(finishedPartCount + openParts.size()).layers()));
            }
            DumpedKey key = openParts.getFirst().next();
            if (key != null) {
                keysReadFromPart++;
                return key;
            } else if (keysReadFromPart != parts.get(finishedPartCount).keys()) {
                throw files.damaged(manifestFile, "has a key count that does not match its chunks");
            }
            // The first open part is exhausted. Continue with the next part.
            openParts.removeFirst();
            finishedPartCount++;
            keysReadFromPart = 0;
        }
        return null;
    }
}
