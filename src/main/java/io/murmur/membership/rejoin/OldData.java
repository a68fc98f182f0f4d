package io.murmur.membership.rejoin;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.selfrepair.SetAsideRule;
import io.murmur.cluster.selfrepair.SoleCopies;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.storage.DamagedDatabase;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import io.murmur.storage.SetAside;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data that this node has set aside because its cluster declared it lost. Only an operator deletes such data.
/// Thread-safe.
///
/// Data is set aside at a start, and only if [SetAsideRule] applies. A running node that learns of its loss stores that
/// epoch, and then restarts.
public final class OldData {

    /// A node with this many directories of old data does not join again. It can then not be declared lost again,
    /// so this is also their maximum number.
    static final int DIRECTORIES_MAX = 3;

    private static final Logger LOG = LoggerFactory.getLogger(OldData.class);
    private static final long MIB = 1 << 20;

    /// The directories that existed at the start, oldest first.
    private final List<NodeStatus.SetAsideData> found;

    private final @Nullable FormedCluster lastEpoch;

    private OldData(List<NodeStatus.SetAsideData> found, @Nullable FormedCluster lastEpoch) {
        this.found = List.copyOf(found);
        this.lastEpoch = lastEpoch;
    }

    /// Begins to set the content of a closed data directory aside if it was declared lost. Opening the directory
    /// completes this.
    ///
    /// @param name the name of this node. The directory of another node is left alone.
    public static void setAsideIfLost(Path dataDirectory, String name) throws IOException {
        SetAside.Condition isLost =
                node -> SetAsideRule.applies(recordIn(dataDirectory, name, node), name, node, Safeguards.ALL);
        if (SetAside.beginIf(dataDirectory, isLost)) {
            LOG.warn(
                    "This node was declared lost, so it sets its data aside and joins again without data. {}",
                    FormedCluster.Lost.NEWER_DATA_ADVICE);
        }
    }

    /// Sets a database aside that is damaged beyond a salvage, unless it may hold the only copy of a write. The node
    /// then returns as after an accepted loss.
    ///
    /// @return whether the closed data directory should be opened again
    public static boolean giveUpIfDamaged(Path dataDirectory, String name, StorageSettings settings)
            throws IOException {
        return new DamagedDatabase(dataDirectory, settings)
                .giveUpIf(
                        node -> recordIn(dataDirectory, name, node).phase() instanceof BootstrapPhase.Member(var formed)
                                && node.equals(formed.idOf(name))
                                && SoleCopies.areRuledOut(formed));
    }

    private static BootstrapRecord recordIn(Path directory, String name, NodeId node) throws IOException {
        return new BootstrapFile(new DurableFile(directory.resolve(BootstrapFile.NAME))).read(name, node);
    }

    /// Finds the old data in an open data directory. If that directory is blank, it also records there that the
    /// node's cluster exists. The node then forms no second cluster, even if it reaches no member.
    public static OldData open(DataDirectory data, String name) throws IOException {
        List<Path> directories = SetAside.list(data.path());
        List<NodeStatus.SetAsideData> found = new ArrayList<>();
        for (Path directory : directories) {
            found.add(new NodeStatus.SetAsideData(directory.toString(), sizeOf(directory)));
            LOG.warn(
                    "{} holds {} MiB from before this node was declared lost. Delete it when you no longer need it. {}",
                    directory,
                    Math.ceilDiv(found.getLast().bytes(), MIB),
                    FormedCluster.Lost.NEWER_DATA_ADVICE);
        }
        NodeId self = data.identity().node();
        BootstrapRecord old = directories.isEmpty() ? null : readOldRecord(directories.getLast(), name, self);
        if (old == null || !(old.phase() instanceof BootstrapPhase.Member(var formed))) {
            return new OldData(found, null);
        }
        DurableFile file = data.file(BootstrapFile.NAME);
        if (!Files.exists(file.path())) {
            NodeId expected = Objects.requireNonNullElse(formed.idOf(name), old.node());
            new BootstrapFile(file)
                    .write(new BootstrapRecord(name, self, new BootstrapPhase.Barred(formed.cluster(), expected)));
        }
        return new OldData(found, formed);
    }

    /// Returns the size of old data, or 0 if it cannot be read. An operator may be deleting it.
    private static long sizeOf(Path directory) {
        try {
            return SetAside.sizeOf(directory);
        } catch (IOException | UncheckedIOException unreadable) {
            return 0;
        }
    }

    /// Returns the bootstrap record of old data, or null if it cannot be read. Damage there must not stop the node.
    private static @Nullable BootstrapRecord readOldRecord(Path directory, String name, NodeId self) {
        try {
            return recordIn(directory, name, self);
        } catch (IOException unreadable) {
            return null;
        }
    }

    /// Returns the directories that still exist, oldest first.
    public List<NodeStatus.SetAsideData> directories() {
        return found.stream().filter(old -> Files.exists(Path.of(old.path()))).toList();
    }

    /// Returns the epoch that declared the newest old data lost, or null if there is none.
    public @Nullable FormedCluster lastEpoch() {
        return lastEpoch;
    }

    /// Returns the ids that [#lastEpoch] lists as lost.
    public Set<NodeId> lostNodes() {
        return lastEpoch == null ? Set.of() : lastEpoch.lostNodes();
    }

    /// Returns why an operator must delete old data before this node joins again, or null if it may join. The node's
    /// new replicas are assumed to need as much space as its last ones.
    ///
    /// @param spareBytes the free space of the disk, less the reserve
    public @Nullable String obstacleToJoining(long spareBytes) {
        List<NodeStatus.SetAsideData> directories = directories();
        if (directories.size() >= DIRECTORIES_MAX) {
            return "it has set its data aside " + directories.size() + " times. Find out why, and delete "
                    + directories.getFirst().path() + "; the node then joins by itself";
        } else if (!directories.isEmpty() && spareBytes < directories.getLast().bytes()) {
            return "its disk has no room for new replicas beside the data that it has set aside. Delete "
                    + directories.getFirst().path() + " or enlarge the disk; the node then joins by itself";
        }
        return null;
    }
}
