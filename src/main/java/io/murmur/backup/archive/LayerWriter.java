package io.murmur.backup.archive;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Writes a [Manifest.Layer]. It splits the encoded entries into chunks, and uploads each chunk. An entry can span
/// chunks.
final class LayerWriter {

    private static final int CHUNK_BYTES = 1 << 20;

    private final Uploads uploads;
    private final List<String> chunkHashes = new ArrayList<>();
    private final ByteArrayOutputStream chunkBuffer = new ByteArrayOutputStream();
    private final DataOutputStream entries = new DataOutputStream(new ChunkOutputStream());
    private long totalBytes;

    LayerWriter(Uploads uploads) {
        this.uploads = uploads;
    }

    void add(LayerEntry entry) throws IOException {
        entry.writeTo(entries);
    }

    /// Uploads the current chunk, and returns `baseLayers` followed by a layer with all entries added so far. If no
    /// entry was added, returns only `baseLayers`.
    List<Manifest.Layer> flushOnto(List<Manifest.Layer> baseLayers) throws IOException {
        if (chunkBuffer.size() > 0) {
            uploadChunk();
        }
        return chunkHashes.isEmpty()
                ? baseLayers
                : Stream.concat(baseLayers.stream(), Stream.of(new Manifest.Layer(totalBytes, chunkHashes)))
                        .toList();
    }

    private void uploadChunk() throws IOException {
        chunkHashes.add(uploads.add(chunkBuffer.toByteArray()));
        totalBytes += chunkBuffer.size();
        chunkBuffer.reset();
    }

    /// Collects bytes in the current chunk, and uploads the chunk whenever it is full.
    private final class ChunkOutputStream extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            for (int written = 0; written < length; ) {
                int count = Math.min(length - written, CHUNK_BYTES - chunkBuffer.size());
                chunkBuffer.write(source, offset + written, count);
                written += count;
                if (chunkBuffer.size() == CHUNK_BYTES) {
                    uploadChunk();
                }
            }
        }
    }
}
