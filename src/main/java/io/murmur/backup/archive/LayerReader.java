package io.murmur.backup.archive;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the entries of a [Manifest.Layer] in order. It prefetches the next chunk while the caller reads the current
/// chunk.
final class LayerReader {

    private final SealedFiles files;
    private final List<String> chunkHashes;
    private final DataInputStream entries = new DataInputStream(new ChunkInputStream());
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private int openedChunkCount;
    private @Nullable Transfer<byte[]> nextChunk;
    private @Nullable LayerEntry current;

    LayerReader(SealedFiles files, Manifest.Layer layer) {
        this.files = files;
        this.chunkHashes = layer.chunks();
        this.nextChunk = prefetch(0);
    }

    /// Returns the current entry. Returns null before the first call of [#advance], and after the last entry.
    @Nullable
    LayerEntry current() {
        return current;
    }

    void advance() throws IOException {
        LayerEntry previous = current;
        try {
            current = LayerEntry.readFrom(entries);
        } catch (EOFException malformed) {
            throw damaged("has an incomplete entry");
        }
        if (previous != null && current != null && previous.key().compareTo(current.key()) >= 0) {
            throw damaged("has keys in the wrong order");
        }
    }

    private DamagedFile damaged(String problem) {
        return files.damaged(SealedFiles.chunkFile(chunkHashes.get(openedChunkCount - 1)), problem);
    }

    /// Starts to download the chunk at `index`. Returns null if the layer has no such chunk.
    private @Nullable Transfer<byte[]> prefetch(int index) {
        return index < chunkHashes.size() ? new Transfer<>(() -> files.readChunk(chunkHashes.get(index))) : null;
    }

    /// Moves to the next chunk if the current chunk is exhausted. Returns false at the end of the layer.
    private boolean ensureBytesAvailable() throws IOException {
        while (!chunk.hasRemaining() && nextChunk != null) {
            chunk = ByteBuffer.wrap(nextChunk.await());
            nextChunk = prefetch(++openedChunkCount);
        }
        return chunk.hasRemaining();
    }

    /// Presents the chunks of the layer as one stream, because an entry can span chunks.
    private final class ChunkInputStream extends InputStream {

        @Override
        public int read() throws IOException {
            return ensureBytesAvailable() ? Byte.toUnsignedInt(chunk.get()) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            } else if (!ensureBytesAvailable()) {
                return -1;
            }
            int count = Math.min(length, chunk.remaining());
            chunk.get(target, offset, count);
            return count;
        }
    }
}
