package io.murmur.membership.rejoin;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.Founders;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A note beside the data directory, by which a node remembers its cluster after it has lost that directory. It exists
/// only while the cluster has several members and the node's configuration names none of the others (see [Founders]).
/// Thread-safe; the methods block.
///
/// For the data directory `n1`, the note is the file `n1.cluster/formation`. It has a directory of its own, so that an
/// operator can make it writable without the parent directory. If it cannot be written, the node runs without it.
public final class ClusterNote {

    /// The ending that distinguishes the directory of the note from the data directory.
    public static final String DIRECTORY_SUFFIX = ".cluster";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNote.class);

    private final Path directory;
    private final DurableFile file;
    private final String name;
    private final ClusterTerms configured;

    /// The epoch in the note, or null if there is no note.
    private @Nullable FormedCluster noted;

    private @Nullable NodeId notedNode;
    private boolean hasReportedFailure;

    /// Reads the note. Ignores one that is unreadable, or that a node of another name has left.
    ///
    /// @param dataDirectory the configured path, whose symbolic links are not resolved
    public ClusterNote(Path dataDirectory, String name, ClusterTerms configured) {
        this.file = new DurableFile(pathFor(dataDirectory));
        this.directory = file.path().resolveSibling("");
        this.name = name;
        this.configured = configured;
        BootstrapRecord record = read(file);
        if (record != null
                && record.name().equals(name)
                && record.phase() instanceof BootstrapPhase.Member(var epoch)) {
            noted = epoch;
            notedNode = record.node();
        }
    }

    /// Returns the path of the note for a data directory.
    public static Path pathFor(Path dataDirectory) {
        return Path.of(dataDirectory + DIRECTORY_SUFFIX, BootstrapFile.NAME);
    }

    private static @Nullable BootstrapRecord read(DurableFile file) {
        try {
            byte[] stored = Files.exists(file.path()) ? file.read() : null;
            return stored == null ? null : BootstrapRecord.decode(stored);
        } catch (IOException | MalformedBytes unreadable) {
            LOG.warn("{} cannot be read, so it is ignored: {}", file.path(), unreadable.getMessage());
            return null;
        }
    }

    /// Returns whether this node was a member of a cluster with other members.
    public synchronized boolean exists() {
        return noted != null;
    }

    /// Returns why a node with an empty data directory forms no cluster, or null if there is no note.
    public synchronized @Nullable String reasonToWait() {
        return noted == null
                ? null
                : "its data directory is empty, but it was a member of cluster " + noted.cluster()
                        + ", so it forms no new cluster. Mount its disk and restart it, or start the other members and"
                        + " replace this node. With TLS, first set " + Founders.configurationLine(noted)
                        + ". To give up that cluster and start afresh, delete " + file.path()
                        + " and restart this node";
    }

    /// Marks the data directory as rolled back if it dates from before the cluster grew. Such a directory knows no
    /// member that could object to its start.
    public synchronized void markIfOutgrown(Path dataDirectory) throws IOException {
        BootstrapRecord own = noted == null ? null : read(new DurableFile(dataDirectory.resolve(BootstrapFile.NAME)));
        if (noted != null
                && own != null
                && own.node().equals(notedNode)
                && own.phase() instanceof BootstrapPhase.Member(var epoch)
                && Founders.isOutgrown(epoch, noted)) {
            DataDirectory.markOldCopy(
                    dataDirectory,
                    file.path() + " shows that this node's cluster has grown, but its data directory knows no other"
                            + " member: it was rolled back");
        }
    }

    /// Writes or deletes the note for an epoch that the data directory `self` has stored.
    public synchronized void update(NodeId self, FormedCluster epoch) {
        try {
            if (Founders.mustRemember(configured, name, self, epoch)) {
                writeIfChanged(self, epoch);
            } else if (noted != null) {
                delete();
            }
        } catch (IOException failure) {
            if (!hasReportedFailure) {
                hasReportedFailure = true;
                LOG.warn(
                        "This node cannot note the members of its cluster in {}: {}",
                        file.path(),
                        FileErrors.describe(failure));
            }
        }
    }

    private void writeIfChanged(NodeId self, FormedCluster epoch) throws IOException {
        if (noted != null
                && self.equals(notedNode)
                && noted.epoch() <= epoch.epoch()
                && Founders.configurationLine(noted).equals(Founders.configurationLine(epoch))
                && noted.cluster().equals(epoch.cluster())) {
            return;
        }
        if (!Files.isDirectory(directory)) {
            // An epoch contains the functions and the URLs of links.
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            DurableFile.syncDirectory(directory.getParent());
        }
        file.write(new BootstrapRecord(name, self, new BootstrapPhase.Member(epoch)).encode());
        noted = epoch;
        notedNode = self;
    }

    /// Leaves the directory, which may be a mount point or belong to a service manager.
    private void delete() throws IOException {
        Files.deleteIfExists(file.path());
        noted = null;
        notedNode = null;
    }
}
