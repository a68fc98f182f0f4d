package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.storage.failure.Remedy;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Rows;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The file that stores the number of lanes of a data directory (`src/main/java/io/murmur/storage/FORMATS.md`, "Data
/// directory"). A lane is an actor that writes the changes of some partitions to its own journal.
///
/// The number of lanes decides which journal holds the events of a partition. With a different number, a lane would
/// recover the events of other partitions and miss its own. So the number is fixed at the first start. Later, the
/// stored number overrides the configuration, so that including a profile cannot keep a node from starting.
public final class LayoutFile {

    /// The maximum number of lanes of a node.
    public static final int LANES_MAX = 1024;

    private static final String NAME = "layout";
    private static final byte[] MAGIC = {'M', 'U', 'R', 'M', 'U', 'R', 'L', 'A'};
    private static final int FORMAT = 1;
    private static final String RESTORE_ADVICE =
            ". Restore it from a copy; or move it away, too, and " + Remedy.REFILL + ".";

    private LayoutFile() {}

    /// The result of comparing the data directory with the configuration.
    public sealed interface Verdict {

        /// The data directory is usable, and its number of lanes is persisted.
        ///
        /// @param warning a message if a different number is configured, and null otherwise
        record Accepted(int lanes, @Nullable String warning) implements Verdict {}

        /// The data directory must not be used in its current state.
        ///
        /// @param message a message that says what is wrong and what to do
        record Refused(String message) implements Verdict {}
    }

    /// Returns the stored number of lanes. Stores `configuredLanes` first if the data directory is new. Must be called
    /// at each start, before the first persistent actor starts.
    ///
    /// @param configuredLanes the value of `murmur.storage.lanes`, from 1 to [#LANES_MAX]
    public static Verdict lanes(DataDirectory dataDirectory, int configuredLanes) throws IOException {
        if (configuredLanes < 1 || configuredLanes > LANES_MAX) {
            return new Verdict.Refused("murmur.storage.lanes is " + configuredLanes + "; it must be from 1 to "
                    + LANES_MAX + ". Set it to the number of the node's cores, or slightly higher.");
        }
        DurableFile file = dataDirectory.file(NAME);
        try {
            byte[] stored = file.read();
            return stored == null
                    ? initialize(dataDirectory, file, configuredLanes)
                    : compareWithConfigured(dataDirectory, decode(stored), configuredLanes);
        } catch (UnknownFormatException unknown) {
            return new Verdict.Refused(unknown.getMessage() + ".");
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return new Verdict.Refused(corrupt.getMessage() + RESTORE_ADVICE);
        }
    }

    private static Verdict initialize(DataDirectory dataDirectory, DurableFile file, int configuredLanes)
            throws IOException {
        if (hasJournals(dataDirectory)) {
            return new Verdict.Refused("the data directory " + dataDirectory.path() + " has journals, but its file "
                    + NAME + ", which records the number of lanes, is missing" + RESTORE_ADVICE);
        }
        file.write(
                new BytesWriter(16).raw(MAGIC).u16(FORMAT).u16(configuredLanes).toByteArray());
        return new Verdict.Accepted(configuredLanes, null);
    }

    private static boolean hasJournals(DataDirectory dataDirectory) throws IOException {
        try (Rows rows = dataDirectory.database().rows(Family.JOURNAL)) {
            rows.seekToFirst();
            boolean found = rows.isValid();
            rows.checkStatus();
            return found;
        }
    }

    private static Verdict compareWithConfigured(DataDirectory dataDirectory, int lanes, int configuredLanes) {
        return new Verdict.Accepted(
                lanes,
                lanes == configuredLanes
                        ? null
                        : "murmur.storage.lanes is " + configuredLanes + ", but the data directory "
                                + dataDirectory.path() + " was made with " + lanes
                                + ", which stays in force. To change it while the other nodes hold all data, stop this"
                                + " node, delete its file " + NAME + ", " + Remedy.REFILL);
    }

    private static int decode(byte[] bytes) throws UnknownFormatException {
        BytesReader in = new BytesReader(bytes);
        for (byte expected : MAGIC) {
            if (in.u8() != expected) {
                throw new MalformedBytes("the file " + NAME + " has an invalid header");
            }
        }
        int format = in.u16();
        if (format != FORMAT) {
            throw new UnknownFormatException("file " + NAME, format, FORMAT);
        }
        int lanes = in.u16();
        in.expectEnd();
        if (lanes < 1 || lanes > LANES_MAX) {
            throw new MalformedBytes("the file " + NAME + " says " + lanes + " lanes");
        }
        return lanes;
    }
}
