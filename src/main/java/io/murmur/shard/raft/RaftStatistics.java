package io.murmur.shard.raft;

import io.murmur.consensus.group.message.GroupId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Holds the metrics that [RaftObserver] publishes. This object exists before the shard is opened, and is empty until
/// then. It is written on the shard's thread, and may be read from any thread.
public final class RaftStatistics {

    /// The state of the Raft groups at one moment.
    ///
    /// @param namespaces the metrics of each namespace, by name
    /// @param withoutMajority the groups that cannot commit a write
    /// @param isPaused whether this node's replicas are paused because the disk is full or corrupt
    public record View(Map<String, RaftFigures> namespaces, Set<GroupId> withoutMajority, boolean isPaused) {}

    private volatile View view = new View(Map.of(), Set.of(), false);
    private volatile LongConsumer syncListener = _ -> {};
    private volatile @Nullable Path logDirectory;
    private final LongAdder earlyReplies = new LongAdder();
    private final LongAdder wrongRows = new LongAdder();
    private volatile long differingGroups;

    /// Returns the last published state. It is up to about a second old, unless the shard's thread is stuck.
    public View view() {
        return view;
    }

    public void publish(View newView) {
        view = newView;
    }

    /// Registers a listener that receives the duration of each write and sync of the log, in nanoseconds.
    public void listenToSyncs(LongConsumer listener) {
        syncListener = listener;
    }

    public void recordSync(long nanos) {
        syncListener.accept(nanos);
    }

    public void recordEarlyReply() {
        earlyReplies.increment();
    }

    /// Returns the number of early replies that this node's followers have passed to its callers.
    public long earlyReplies() {
        return earlyReplies.sum();
    }

    public void recordWrongRows() {
        wrongRows.increment();
    }

    /// Returns how often a replica on this node has learned that its rows are wrong.
    public long wrongRows() {
        return wrongRows.sum();
    }

    public void setDifferingGroups(long count) {
        differingGroups = count;
    }

    /// Returns the number of groups in which this node keeps finding a difference that no majority repairs.
    public long differingGroups() {
        return differingGroups;
    }

    public void setLogDirectory(Path directory) {
        logDirectory = directory;
    }

    /// Returns the total size of the log files, including the files that are preallocated for later records. It reads
    /// the directory on each call.
    public long logBytes() {
        Path directory = logDirectory;
        if (directory == null) {
            return 0;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException _) {
            // The directory is missing for a moment while corrupt files are replaced.
            return 0;
        }
    }
}
