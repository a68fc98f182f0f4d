package io.murmur.backup.export;

import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.rdb.BackLengths;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.RdbFileWriter;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A [KeySink] that writes an RDB file, the snapshot format of Redis. Not thread-safe.
final class RdbFileSink implements KeySink {

    private static final int BUFFER_BYTES = 1 << 16;

    /// The numbers of keys written.
    ///
    /// @param conflicts the number of keys that had several concurrent values
    record Counts(long keys, long conflicts) {}

    /// The state that [#rewind] restores.
    private record Mark(
            long position,
            RdbFileWriter.Mark writer,
            Counts counts,
            @Nullable Key versionDependentStream) {}

    private final FileChannel file;
    private final boolean usesNewStreamFormat;
    private final BytesWriter buffer = new BytesWriter(BUFFER_BYTES);
    private final RdbFileWriter writer = new RdbFileWriter(buffer::raw);
    private Counts counts = new Counts(0, 0);
    private @Nullable Key versionDependentStream;
    private @Nullable Mark mark;

    /// @param usesNewStreamFormat whether to write streams in the [encoding][BackLengths] of Redis 8.8 and Valkey 9.1
    RdbFileSink(FileChannel file, boolean usesNewStreamFormat) {
        this.usesNewStreamFormat = usesNewStreamFormat;
        this.file = file;
    }

    void addLibrary(Value source) {
        writer.addLibrary(source);
    }

    @Override
    public void mark() throws IOException {
        flush();
        mark = new Mark(file.position(), writer.mark(), counts, versionDependentStream);
    }

    @Override
    public void rewind() throws IOException {
        Mark savedMark = Objects.requireNonNull(mark);
        buffer.reset();
        // Truncating also moves the channel's position back.
        file.truncate(savedMark.position());
        writer.rewind(savedMark.writer());
        counts = savedMark.counts();
        versionDependentStream = savedMark.versionDependentStream();
    }

    @Override
    public void beginPart(String namespace, int part) {}

    @Override
    public void add(DumpedKey key) throws IOException {
        byte[] payload = key.payload().bytes();
        // Old servers expect a padding byte in stream entries of certain sizes, and new servers expect none.
        boolean hasPadding = BackLengths.hasPadding(payload);
        versionDependentStream = hasPadding ? key.key() : versionDependentStream;
        writer.add(
                hasPadding && usesNewStreamFormat
                        ? new DumpedKey(key.key(), key.expiresAt(), Value.ofOwned(BackLengths.withoutPadding(payload)))
                        : key);
        counts = new Counts(
                counts.keys() + 1, counts.conflicts() + (key.siblings().isEmpty() ? 0 : 1));
        if (buffer.size() >= BUFFER_BYTES) {
            flush();
        }
    }

    @Override
    public void endPart() {}

    private void flush() throws IOException {
        write(ByteBuffer.wrap(buffer.buffer(), 0, buffer.size()));
        buffer.reset();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    /// Completes the file, writes its final header, and syncs it to disk.
    Counts finish() throws IOException {
        byte[] header = writer.finish();
        flush();
        // The header states the RDB version, which is known only after all keys were seen.
        file.position(0);
        write(ByteBuffer.wrap(header));
        file.force(true);
        return counts;
    }

    /// Returns the key of one stream that old and new servers encode differently. Returns null if the file has no
    /// such stream.
    @Nullable
    Key versionDependentStream() {
        return versionDependentStream;
    }

    int rdbVersion() {
        return writer.version();
    }
}
