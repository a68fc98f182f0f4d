package io.murmur.actor.membership;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.machine.NodeId;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.Remedy;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The file that holds the bootstrap record of a data directory. It is replaced atomically. All methods block.
public final class BootstrapFile {

    /// Name of the file.
    public static final String NAME = "formation";

    private final DurableFile file;

    /// Creates the accessor.
    ///
    /// @param file the file [#NAME] in the node's data directory
    public BootstrapFile(DurableFile file) {
        this.file = file;
    }

    /// Returns the stored record, or a blank record if none was ever written.
    ///
    /// @throws IOException if the file cannot be read or has an unknown format. The data directory is then not new,
    ///     and the node must not start as if it were
    public BootstrapRecord read(String name, NodeId node) throws IOException {
        try {
            byte @Nullable [] bytes = file.read();
            return bytes == null ? BootstrapRecord.blank(name, node) : BootstrapRecord.decode(bytes);
        } catch (MalformedBytes malformed) {
            throw new IOException(
                    file.path() + " cannot be read: " + malformed.getMessage()
                            + ". Start the version that wrote it; or " + Remedy.RESTORE,
                    malformed);
        } catch (DurableFile.CorruptFile corrupt) {
            throw new IOException(corrupt.getMessage() + ". To repair it, " + Remedy.RESTORE, corrupt);
        }
    }

    /// Replaces the record, durably. Must not be called again after a failure, since it is unknown what the disk
    /// holds.
    public void write(BootstrapRecord record) throws IOException {
        file.write(record.encode());
    }
}
