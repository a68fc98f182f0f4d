package io.murmur.transport.wire;

import io.murmur.bytes.BytesWriter;
import io.murmur.transport.wire.message.Relayed;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;

/// Compresses the messages for one connection to a linked cluster. They form one deflate stream, so the node ids and
/// clocks that all messages repeat cost almost nothing. Each message is preceded by its length. Not thread-safe.
public final class LinkStreamWriter implements AutoCloseable {

    /// The most bytes in one chunk. A chunk is one argument of a command, and each gets a reply, which shows that a
    /// slow link is alive.
    private static final int CHUNK_BYTES = 16 * 1024;

    /// Receives the compressed bytes.
    @FunctionalInterface
    public interface ChunkSink {
        void accept(byte[] chunk) throws IOException;
    }

    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private final byte[] chunk = new byte[CHUNK_BYTES];

    /// Compresses messages, so that the receiver can decode all of them from the chunks so far.
    ///
    /// @return the number of bytes before compression
    public int write(List<Relayed> messages, ChunkSink sink) throws IOException {
        BytesWriter out = new BytesWriter(1024);
        for (Relayed message : messages) {
            int start = out.size();
            message.writeTo(out.i32(0));
            out.i32At(start, out.size() - start - Integer.BYTES);
        }
        byte[] plain = out.toByteArray();
        deflater.setInput(plain);
        int length = CHUNK_BYTES;
        while (length == CHUNK_BYTES) {
            length = deflater.deflate(chunk, 0, CHUNK_BYTES, Deflater.SYNC_FLUSH);
            if (length > 0) {
                sink.accept(Arrays.copyOf(chunk, length));
            }
        }
        return plain.length;
    }

    @Override
    public void close() {
        deflater.end();
    }
}
