package io.murmur.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/// Uploads chunks in the background, a few at a time. If the target already has an intact copy of a chunk, the upload
/// is skipped.
final class Uploads {

    private static final int IN_FLIGHT_MAX = 8;

    private final SealedFiles files;
    private final Deque<Transfer<Integer>> inFlight = new ArrayDeque<>();
    private long uploadedBytes;

    Uploads(SealedFiles files) {
        this.files = files;
    }

    /// Starts to upload a chunk, and returns its hash. Blocks while the maximum number of uploads is in flight.
    String add(byte[] content) throws IOException {
        awaitAtMostInFlight(IN_FLIGHT_MAX - 1);
        String hash = files.hashOf(content);
        inFlight.add(new Transfer<>(() -> uploadIfMissing(hash, content)));
        return hash;
    }

    /// Uploads a chunk unless the target has an intact copy. Returns the number of bytes uploaded.
    private int uploadIfMissing(String hash, byte[] content) throws IOException {
        try {
            // The content is not needed. The read only tests for an intact copy, and throws if there is none.
            files.readChunk(hash);
            return 0;
        } catch (DamagedFile missingOrDamaged) {
            return files.write(SealedFiles.chunkFile(hash), content);
        }
    }

    void awaitAll() throws IOException {
        awaitAtMostInFlight(0);
    }

    /// Waits until at most `count` uploads are in flight. A failed upload stays in the queue, so that every later
    /// call fails too.
    private void awaitAtMostInFlight(int count) throws IOException {
        while (inFlight.size() > count) {
            uploadedBytes += inFlight.getFirst().await();
            inFlight.removeFirst();
        }
    }

    /// Returns the total size of the files whose upload is known to be complete.
    long uploadedBytes() {
        return uploadedBytes;
    }
}
