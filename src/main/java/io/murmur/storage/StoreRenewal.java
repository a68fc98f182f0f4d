package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The contents of the file `renewal`, with which a data directory discards its leaderless data because its region is
/// rebuilt. The `raft` and `paxos` data, the users and the node's id stay.
///
/// A running node only writes this file, with `isPending` set. The next start then replaces the database by an empty
/// one, gives the directory a new incarnation so that no dot is used twice, and clears `isPending` last. If the process
/// dies in between, the next start does all of it again.
///
/// @param rebuild identifies the last rebuild of the region that this directory has followed, or is 0
/// @param incarnation the incarnation of the directory after that
/// @param consensusIncarnation the incarnation under which the consensus groups and the steward continue meanwhile. If
///     it equals `incarnation`, the directory counts as one that has lost data
record StoreRenewal(long rebuild, long incarnation, long consensusIncarnation, boolean isPending) {

    static final String FILE = "renewal";

    private static final StoreRenewal NONE = new StoreRenewal(0, 0, 0, false);
    private static final int FORMAT = 1;

    /// The file with what the node knows of linked clusters.
    private static final String LINKS_FILE = "links";

    static StoreRenewal readFrom(Path directory) throws IOException {
        byte[] stored = new DurableFile(directory.resolve(FILE)).read();
        if (stored == null) {
            return NONE;
        }
        try {
            BytesReader in = new BytesReader(stored);
            int format = in.u8();
            if (format != FORMAT) {
                throw new UnknownFormatException("file " + FILE, format, FORMAT);
            }
            return new StoreRenewal(in.i64(), in.i64(), in.i64(), in.count(1) == 1);
        } catch (MalformedBytes malformed) {
            throw new IOException(directory.resolve(FILE) + " cannot be read: " + malformed.getMessage(), malformed);
        }
    }

    void writeTo(Path directory) throws IOException {
        BytesWriter out = new BytesWriter(32).u8(FORMAT).i64(rebuild);
        out.i64(incarnation).i64(consensusIncarnation).u8(isPending ? 1 : 0);
        new DurableFile(directory.resolve(FILE)).write(out.toByteArray());
    }

    /// Returns the incarnation for consensus of a directory whose own is `current`. A later loss of data ends the
    /// difference between the two.
    long consensusIncarnationOf(long current) {
        return current == incarnation ? consensusIncarnation : current;
    }

    /// Creates an empty database in a directory that does not exist.
    @FunctionalInterface
    interface DatabaseFactory {
        void create(Path path) throws IOException;
    }

    /// Carries out a pending renewal. The caller holds the lock of the data directory.
    ///
    /// @return the identity of the directory afterwards
    static Identity finish(Path directory, Identity identity, DatabaseFactory factory) throws IOException {
        StoreRenewal renewal = readFrom(directory);
        if (!renewal.isPending) {
            return identity;
        }
        for (String name : List.of(DataDirectory.NEW_DATABASE, DataDirectory.DATABASE)) {
            Directories.delete(directory.resolve(name));
        }
        Files.deleteIfExists(directory.resolve(LINKS_FILE));
        factory.create(directory.resolve(DataDirectory.DATABASE));
        DurableFile.syncDirectory(directory);

        Identity renewed = new Identity(identity.node(), renewal.incarnation, 0, 0, identity.level());
        if (renewal.consensusIncarnation == renewal.incarnation) {
            new DurableFile(directory.resolve(DataDirectoryOpener.INCOMPLETE_MARKER)).write(renewed.encode());
        }
        new DurableFile(directory.resolve(DataDirectory.IDENTITY)).write(renewed.encode());
        new StoreRenewal(renewal.rebuild, renewal.incarnation, renewal.consensusIncarnation, false).writeTo(directory);
        return renewed;
    }
}
