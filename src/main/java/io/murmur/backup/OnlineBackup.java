package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.KeySink;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Backs up a running cluster. [#create] reads the cluster with a [ClusterReader] and writes the data to an [Archive].
///
/// A backup uses three instances of this class. They pass the keys, the fences and the replies of `KV.ONCE` from the
/// reader to the [BackupWriter]. A fence is the highest fencing token that a key has seen. Not thread-safe.
public final class OnlineBackup implements KeySink {

    private final BackupWriter writer;
    /// Gives the name under which the parts of a namespace are stored.
    private final UnaryOperator<String> partName;

    private BackupWriter.@Nullable Part currentPart;

    private OnlineBackup(BackupWriter writer, UnaryOperator<String> partName) {
        this.writer = writer;
        this.partName = partName;
    }

    /// Makes a complete backup, and notifies the nodes so that they can report the age of the last backup.
    ///
    /// @param isByFollower whether `backup follow` makes it
    public static Manifest create(ClusterReader cluster, Archive archive, boolean isByFollower)
            throws IOException, CommandFailed, InterruptedException {
        try (BackupWriter writer = archive.beginBackup(cluster.layout().clusterId())) {
            cluster.announce("backup");
            Instant startedAt = Instant.now();
            // Users, scripts and libraries are quick to read. Reading them first reveals a missing permission at once.
            List<String> users = cluster.users();
            List<String> scripts = cluster.scripts();
            List<Value> libraries = cluster.libraries();
            cluster.read(
                    new OnlineBackup(writer, UnaryOperator.identity()),
                    new OnlineBackup(writer, Manifest::fencesName),
                    new OnlineBackup(writer, Manifest::repliesName));
            List<ClusterState.Namespace> namespaces = cluster.layout().namespaces().stream()
                    .map(namespace -> new ClusterState.Namespace(
                            namespace.name(),
                            namespace.setting("protocol"),
                            // The arguments with which a restore can create the namespace: its name, then its
                            // settings.
                            Stream.of(List.of(namespace.name()), namespace.settings(), namespace.limit())
                                    .flatMap(List::stream)
                                    .toList(),
                            cluster.isSkipped(namespace)))
                    .toList();
            Manifest backup = writer.commit(new ClusterState(
                    startedAt,
                    namespaces,
                    users,
                    scripts,
                    cluster.fencingTokens(),
                    libraries,
                    cluster.feeds(),
                    new ClusterState.Origin(System.currentTimeMillis(), isByFollower)));
            cluster.reportBackup();
            long rehearsalMillis = archive.notes().rehearsalMillis(backup.clusterId());
            if (rehearsalMillis > 0) {
                cluster.reportRehearsal(rehearsalMillis);
            }
            return backup;
        }
    }

    @Override
    public void mark() {}

    /// Does nothing. When a part is started again, the [BackupWriter] discards the earlier attempt.
    @Override
    public void rewind() {}

    @Override
    public void beginPart(String namespace, int number) {
        currentPart = writer.part(partName.apply(namespace), number);
    }

    @Override
    public void add(DumpedKey key) throws IOException {
        Objects.requireNonNull(currentPart).add(key);
    }

    @Override
    public void endPart() throws IOException {
        Objects.requireNonNull(currentPart).finish();
    }
}
