package io.murmur.shard.raft;

import io.murmur.consensus.group.GroupId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What [RaftWatch] has seen, for metrics. It exists before the shard is opened, and is empty until then. Written on
/// the thread of the shard, read on any thread.
public final class RaftStatistics {

    /// The state at one moment.
    ///
    /// @param namespaces by name
    /// @param withoutMajority the numbers of the groups that cannot commit a write
    /// @param isPaused whether the replicas take no part, because the disk is full or corrupt
    public record View(Map<String, RaftFigures> namespaces, Set<GroupId> withoutMajority, boolean isPaused) {}

    private volatile View view = new View(Map.of(), Set.of(), false);
    private volatile LongConsumer syncs = _ -> {};
    private volatile @Nullable Path logFolder;

    /// About a second old, unless the thread of the shard is stuck.
    public View view() {
        return view;
    }

    public void publish(View next) {
        view = next;
    }

    /// Has `listener` told the nanoseconds of each write and sync of the log.
    public void listenToSyncs(LongConsumer listener) {
        syncs = listener;
    }

    public void synced(long nanos) {
        syncs.accept(nanos);
    }

    public void logIsIn(Path folder) {
        logFolder = folder;
    }

    /// The size of the files of the log, including those that are prepared for later records. Reads the directory.
    public long logBytes() {
        Path folder = logFolder;
        if (folder == null) {
            return 0;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException _) {
            // The directory is missing for a moment while corrupt files are replaced.
            return 0;
        }
    }
}
