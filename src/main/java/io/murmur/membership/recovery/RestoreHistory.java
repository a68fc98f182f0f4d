package io.murmur.membership.recovery;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Records which running nodes a restored data directory has been in contact with. Those nodes have replaced the data
/// of the backup with their newer data, so a later `murmur recover` cannot return to that backup. Thread-safe.
final class RestoreHistory {

    private static final String FILE_NAME = "superseded";
    private static final int FORMAT = 1;

    /// How long a restore counts as part of the operator's current procedure.
    private static final long RECENT_MILLIS = TimeUnit.DAYS.toMillis(1);

    /// The content of the file.
    ///
    /// @param incarnation the incarnation of the restored data directory
    /// @param wallMillis the time at which a node was last added to `names`
    private record Contacts(long incarnation, long wallMillis, List<String> names) {

        static final Contacts NONE = new Contacts(0, 0, List.of());

        byte[] encode() {
            BytesWriter out = new BytesWriter(64).u8(FORMAT).i64(incarnation).i64(wallMillis);
            out.varint(names.size());
            names.forEach(name -> Texts.write(out, name));
            return out.toByteArray();
        }

        static Contacts decode(byte[] bytes) {
            BytesReader in = new BytesReader(bytes);
            int format = in.u8();
            if (format != FORMAT) {
                throw new MalformedBytes("its format is " + format);
            }
            long incarnation = in.i64();
            long wallMillis = in.i64();
            List<String> names = new ArrayList<>();
            for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
                names.add(Texts.read(in));
            }
            in.expectEnd();
            return new Contacts(incarnation, wallMillis, names);
        }
    }

    private final StateFile<Contacts> file;
    private final long incarnation;
    private Contacts contacts;

    RestoreHistory(DataDirectory dataDirectory) {
        this.file = new StateFile<>(
                dataDirectory.file(FILE_NAME),
                new StateFile.Codec<>(
                        Contacts.NONE,
                        Contacts::encode,
                        Contacts::decode,
                        "murmur recover cannot tell whether a restored copy was superseded"));
        this.incarnation = dataDirectory.identity().incarnation();
        Contacts stored = file.read();
        // The contacts of another incarnation belong to an earlier restore.
        this.contacts = stored.incarnation() == incarnation ? stored : Contacts.NONE;
    }

    /// Records that the given nodes hold current data and can send it to this node.
    synchronized void recordContact(List<String> names, long wallMillis) {
        Set<String> merged = new TreeSet<>(contacts.names());
        // Write the file only if a name is new.
        if (merged.addAll(names)) {
            contacts = new Contacts(incarnation, wallMillis, List.copyOf(merged));
            file.storeAsync(contacts);
        }
    }

    /// Clears the history, because an operator has chosen to continue with the current content of the data directory.
    synchronized void clear() {
        if (!contacts.names().isEmpty()) {
            contacts = Contacts.NONE;
            file.storeAsync(contacts);
        }
    }

    /// Returns the nodes whose data has superseded a recent restore.
    synchronized List<String> supersededBy(long wallMillis) {
        return wallMillis - contacts.wallMillis() < RECENT_MILLIS ? contacts.names() : List.of();
    }
}
