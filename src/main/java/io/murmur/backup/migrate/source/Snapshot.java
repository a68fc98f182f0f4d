package io.murmur.backup.migrate.source;

import io.murmur.backup.load.Payloads;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.encoding.rdb.RdbFileReader;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;

/// A [KeySource] that reads an open RDB file. The file is either the user's or a snapshot that was received from a
/// server.
public final class Snapshot implements KeySource {

    private final String name;
    private final FileChannel file;
    private long position;
    private int streamDatabase;
    private boolean hasChecksum;

    /// @param name the name of the file in error messages
    public Snapshot(String name, FileChannel file) {
        this.name = name;
        this.file = file;
    }

    @Override
    public void forEach(Sink sink) throws CommandFailed, InterruptedException {
        position = 0;
        try {
            RdbFileReader reader = new RdbFileReader(this::read, Payloads.bytesMax());
            for (RdbEntry entry = reader.next(); entry != null; entry = reader.next()) {
                sink.accept(entry);
            }
            // The file is only the base of an append-only file. The later writes are in other files, so report them
            // as data that cannot be imported.
            if ("1".equals(reader.property("aof-base"))) {
                sink.accept(new RdbEntry.Foreign(
                        "", "the later changes of this append-only file; make a complete file with redis-cli --rdb"));
            }
            String database = Objects.requireNonNullElse(reader.property("repl-stream-db"), "");
            streamDatabase = database.matches("[0-9]{1,9}") ? Integer.parseInt(database) : 0;
            hasChecksum = reader.hasChecksum();
        } catch (MalformedBytes | UncheckedIOException failure) {
            throw new CommandFailed(ExitCode.FAILURE, name + " cannot be imported: " + failure.getMessage());
        }
    }

    private int read(byte[] buffer) {
        try {
            int count = file.read(ByteBuffer.wrap(buffer), position);
            position += Math.max(0, count);
            return count;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable.getMessage(), unreadable);
        }
    }

    /// Returns the database that is selected at the start of the replication stream after this snapshot. Valid only
    /// after [#forEach].
    public int streamDatabase() {
        return streamDatabase;
    }

    /// Returns whether the file has a checksum, which [#forEach] has verified. Valid only after [#forEach].
    public boolean hasChecksum() {
        return hasChecksum;
    }
}
