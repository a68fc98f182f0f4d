package io.murmur.examples.foldersync;

import io.murmur.client.Commands;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Stores the contents of files in the cluster. Each chunk, and each file's list of chunks, is stored under its hash.
/// A key therefore has only one possible value, and concurrent writes cannot conflict.
final class ChunkStore {
    private final Commands db;
    private final String prefix;

    /// The number of chunks that were uploaded, not counting the lists of chunks.
    int sent;

    int received;

    ChunkStore(Commands db, String prefix) {
        this.db = db;
        this.prefix = prefix;
    }

    /// Uploads the chunks of a file that are not in the cluster yet, and then the file's list of chunks.
    void upload(List<Chunk> chunks) throws IOException {
        for (Chunk chunk : chunks) {
            if (!db.exists(prefix + chunk.hash())) {
                byte[] bytes = chunk.read();
                if (bytes == null) {
                    throw new IOException("it is being changed");
                }
                db.set(prefix + chunk.hash(), bytes);
                sent++;
            }
        }
        byte[] list = Chunk.listOf(chunks);
        if (!db.exists(prefix + Chunk.hashOf(list))) {
            db.set(prefix + Chunk.hashOf(list), list);
        }
    }

    /// Writes the file with the given content hash to `out`. It fetches only the chunks that no local file
    /// contains.
    void download(String content, Map<String, Chunk> local, OutputStream out) throws IOException {
        List<String> hashes =
                new String(fetch(content), StandardCharsets.UTF_8).lines().toList();
        // Check first that all chunks exist. Otherwise every round would fetch the start of an incomplete file again.
        if (!hashes.stream().allMatch(hash -> local.containsKey(hash) || db.exists(prefix + hash))) {
            throw new IOException("a chunk has not arrived yet");
        }
        for (String hash : hashes) {
            Chunk known = local.get(hash);
            byte[] bytes = known == null ? null : known.read();
            if (bytes == null) {
                bytes = fetch(hash);
                received++;
            }
            out.write(bytes);
        }
    }

    private byte[] fetch(String hash) throws IOException {
        byte[] bytes = db.getBytes(prefix + hash);
        if (bytes == null) {
            throw new IOException("a chunk has not arrived yet");
        } else if (!Chunk.hashOf(bytes).equals(hash)) {
            throw new IOException("the value of " + prefix + hash + " does not match its hash");
        }
        return bytes;
    }
}
