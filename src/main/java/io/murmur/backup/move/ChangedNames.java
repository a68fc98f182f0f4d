package io.murmur.backup.move;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The names of the changed keys that the mover has yet to copy. They move to a temporary file when their memory is
/// full, because a long copy collects millions of them even from slow writers.
///
/// Any thread may call [#contains] and read a chunk. The other methods need a lock.
final class ChangedNames implements AutoCloseable {

    private static final int NAME_OVERHEAD_BYTES = 100;

    /// Different names that fit into memory together. Two chunks may share a name.
    interface Chunk {
        int size();

        List<Key> read() throws IOException;
    }

    private record InMemory(List<Key> read) implements Chunk {
        @Override
        public int size() {
            return read.size();
        }
    }

    private record InFile(FileChannel file, long position, int bytes, int size) implements Chunk {
        @Override
        public List<Key> read() throws IOException {
            ByteBuffer buffer = ByteBuffer.allocate(bytes);
            while (buffer.hasRemaining()) {
                if (file.read(buffer, position + buffer.position()) < 0) {
                    throw new IOException("the temporary file with the names of changed keys is incomplete");
                }
            }
            BytesReader in = new BytesReader(buffer.array());
            return Stream.generate(() -> Key.ofOwned(in.bytes())).limit(size).toList();
        }
    }

    private final Path directory;
    private final long bytesMax;
    private final Set<Key> recent = ConcurrentHashMap.newKeySet();
    private final List<Chunk> spilled = new ArrayList<>();
    private long bytes;
    private @Nullable FileChannel file;

    /// @param directory the place for the temporary file
    ChangedNames(Path directory, long bytesMax) {
        this.directory = directory;
        this.bytesMax = bytesMax;
    }

    void add(Key key) {
        bytes += recent.add(key) ? NAME_OVERHEAD_BYTES + key.length() : 0;
    }

    /// Returns true only if the next [#take] will return this name. Names in the file are not found.
    boolean contains(Key key) {
        return recent.contains(key);
    }

    /// Moves the names to the file if their memory is full, and returns how many it has moved.
    int spillIfFull() throws CommandFailed {
        try {
            return bytes > bytesMax ? spill() : 0;
        } catch (IOException failed) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the names of changed keys cannot be written to the temporary directory " + directory + ": "
                            + FileErrors.describe(failed));
        }
    }

    private int spill() throws IOException {
        if (file == null) {
            // On Unix this removes the file's name at once, so a killed mover leaves nothing behind.
            file = FileChannel.open(Files.createTempFile(directory, "murmur-move", null), READ, WRITE, DELETE_ON_CLOSE);
        }
        int count = recent.size();
        BytesWriter out = new BytesWriter(count);
        recent.forEach(key -> out.bytes(key.bytes()));
        ByteBuffer buffer = ByteBuffer.wrap(out.toByteArray());
        var chunk = new InFile(file, file.position(), buffer.remaining(), count);
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
        spilled.add(chunk);
        recent.clear();
        bytes = 0;
        return count;
    }

    /// Removes and returns all names. The chunks can be read until this object is closed.
    List<Chunk> take() {
        List<Chunk> all = new ArrayList<>(spilled);
        if (!recent.isEmpty()) {
            all.add(new InMemory(List.copyOf(recent)));
        }
        spilled.clear();
        recent.clear();
        bytes = 0;
        return all;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
