package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.tool.CommandFailed;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.KeySink;
import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes the keys of a running cluster to a backup. Not thread-safe.
public final class OnlineBackup implements KeySink {

    private final BackupWriter writer;
    private final boolean takesFences;
    private BackupWriter.@Nullable Part part;

    private OnlineBackup(BackupWriter writer, boolean takesFences) {
        this.writer = writer;
        this.takesFences = takesFences;
    }

    /// Makes a complete backup, and tells the nodes about it.
    public static Manifest make(ClusterReader cluster, Archive archive)
            throws IOException, CommandFailed, InterruptedException {
        try (BackupWriter writer = archive.begin(cluster.layout().clusterId())) {
            Instant startedAt = Instant.now();
            // First what is quick, so that a missing permission shows at once.
            List<String> users = cluster.users();
            List<String> scripts = cluster.scripts();
            cluster.read(new OnlineBackup(writer, false), new OnlineBackup(writer, true));
            List<ClusterState.Namespace> namespaces = cluster.layout().namespaces().stream()
                    .map(space -> new ClusterState.Namespace(
                            space.name(),
                            space.setting("protocol"),
                            Stream.concat(Stream.of(space.name()), space.settings().stream())
                                    .toList()))
                    .toList();
            Manifest backup =
                    writer.commit(new ClusterState(startedAt, namespaces, users, scripts, cluster.fencingTokens()));
            cluster.reportBackup();
            return backup;
        }
    }

    @Override
    public void mark() {}

    /// A part that begins again replaces the earlier one by itself.
    @Override
    public void rewind() {}

    @Override
    public void beginPart(String namespace, int number) {
        part = writer.part(takesFences ? Manifest.fencesOf(namespace) : namespace, number);
    }

    @Override
    public void add(DumpedKey key) throws IOException {
        Objects.requireNonNull(part).add(key);
    }

    @Override
    public void endPart() throws IOException {
        Objects.requireNonNull(part).finish();
    }
}
