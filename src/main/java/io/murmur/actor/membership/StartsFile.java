package io.murmur.actor.membership;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file that lists the most recent starts of a node on its data directory. Other nodes use the list to detect a
/// directory that was rolled back. The file is replaced atomically. All methods block.
public final class StartsFile {

    /// Name of the file.
    public static final String NAME = "starts";

    private static final Logger LOG = LoggerFactory.getLogger(StartsFile.class);
    private static final int FORMAT = 1;

    private final DurableFile file;

    /// Creates the accessor.
    ///
    /// @param file the file [#NAME] in the node's data directory
    public StartsFile(DurableFile file) {
        this.file = file;
    }

    /// Adds a start, durably. Must be called before the process writes anything else. With a new incarnation the list
    /// starts again.
    ///
    /// @return all starts in the list
    public DataDirectoryStarts add(long incarnation, DataDirectoryStarts.Start start) throws IOException {
        DataDirectoryStarts starts = read(incarnation).append(start);
        BytesWriter out = new BytesWriter(256);
        out.u8(FORMAT).i64(incarnation);
        starts.writeTo(out);
        file.write(out.toByteArray());
        return starts;
    }

    private DataDirectoryStarts read(long incarnation) throws IOException {
        try {
            byte[] bytes = file.read();
            return bytes == null ? DataDirectoryStarts.NONE : decode(bytes, incarnation);
        } catch (DurableFile.CorruptFile | MalformedBytes unreadable) {
            LOG.warn(
                    "{} cannot be read, so other nodes cannot detect an earlier rollback of this data directory:"
                            + " {}",
                    file.path(),
                    unreadable.getMessage());
            return DataDirectoryStarts.NONE;
        }
    }

    private static DataDirectoryStarts decode(byte[] bytes, long incarnation) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("starts of format " + format + " are not known to this version");
        }
        long storedIncarnation = in.i64();
        DataDirectoryStarts read = DataDirectoryStarts.readFrom(in);
        in.expectEnd();
        return storedIncarnation == incarnation ? read : DataDirectoryStarts.NONE;
    }
}
