package io.murmur.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/// Stores chunks in the background, a few at a time. A chunk that the target has intact is not sent again.
final class Uploads {

    private static final int RUNNING_MAX = 8;

    private final SealedFiles files;
    private final Deque<Transfer<Integer>> running = new ArrayDeque<>();
    private long bytes;

    Uploads(SealedFiles files) {
        this.files = files;
    }

    /// Starts to store a chunk, and returns its hash.
    String add(byte[] content) throws IOException {
        awaitAllBut(RUNNING_MAX - 1);
        String hash = files.hashOf(content);
        running.add(new Transfer<>(() -> store(hash, content)));
        return hash;
    }

    private int store(String hash, byte[] content) throws IOException {
        try {
            files.readChunk(hash);
            return 0;
        } catch (DamagedFile missingOrDamaged) {
            return files.write(SealedFiles.chunkFile(hash), content);
        }
    }

    void awaitAll() throws IOException {
        awaitAllBut(0);
    }

    /// A failed upload stays in the queue, so that every later call fails too.
    private void awaitAllBut(int count) throws IOException {
        while (running.size() > count) {
            bytes += running.getFirst().await();
            running.removeFirst();
        }
    }

    /// The size of the files that are known to be written.
    long bytes() {
        return bytes;
    }
}
