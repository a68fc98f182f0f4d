package io.murmur.membership.recovery;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import java.io.IOException;

/// The file `recovery` in a data directory, which holds the last recovery that the node knows. The file is always
/// replaced as a whole (see `src/main/java/io/murmur/storage/FORMATS.md`, "Data directory").
///
/// @param refilledIncarnation the incarnation that the recovery is refilling, or 0 if the data directory lacks no data
record RecoveryFile(long refilledIncarnation, Recovery recovery) {

    private static final String NAME = "recovery";
    private static final int FORMAT = 1;

    /// Reads the last stored recovery. Returns an empty recovery if none is stored, or if the stored one belongs to
    /// another cluster.
    ///
    /// @throws IOException if the file cannot be read. The node then does not know which data directories were
    ///     declared lost.
    static RecoveryFile read(DataDirectory dataDirectory, ClusterId cluster) throws IOException {
        byte[] stored;
        try {
            stored = dataDirectory.file(NAME).read();
        } catch (DurableFile.CorruptFile corrupt) {
            throw new IOException(
                    corrupt.getMessage()
                            + ". The file records which data directories were declared lost (murmur recover)."
                            + " Copy it from the data directory of another node",
                    corrupt);
        }
        RecoveryFile empty = new RecoveryFile(0, Recovery.none(cluster));
        if (stored == null) {
            return empty;
        }
        try {
            BytesReader in = new BytesReader(stored);
            int format = in.u8();
            if (format != FORMAT) {
                throw new MalformedBytes("its format is " + format);
            }
            RecoveryFile file = new RecoveryFile(in.i64(), Recovery.readFrom(in));
            in.expectEnd();
            return file.recovery().cluster().equals(cluster) ? file : empty;
        } catch (MalformedBytes malformed) {
            throw new IOException(
                    dataDirectory.file(NAME).path() + " is not known to this version: " + malformed.getMessage(),
                    malformed);
        }
    }

    /// Stores the recovery. It is durable when this method returns.
    void writeTo(DataDirectory dataDirectory) throws IOException {
        BytesWriter out = new BytesWriter(256).u8(FORMAT).i64(refilledIncarnation);
        recovery.writeTo(out);
        dataDirectory.file(NAME).write(out.toByteArray());
    }
}
