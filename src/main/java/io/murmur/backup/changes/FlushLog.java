package io.murmur.backup.changes;

import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.PackedEntries;
import io.murmur.backup.archive.Route;
import io.murmur.backup.archive.SegmentQueue;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the [Flush]es in files of changes. The files may overlap, and come in any order. Not thread-safe.
public final class FlushLog {

    /// The longest pause between the flushes of two masters that still count as one.
    private static final long JOIN_MILLIS = 5_000;

    /// The entries of one command.
    private static final class Command {
        private final Map<String, EntryPosition> markers = new TreeMap<>();
        private long startMillis = Long.MAX_VALUE;
        private long markedMillis;
        private long deletedMillis;

        private long endMillis() {
            return Math.max(markedMillis, deletedMillis);
        }
    }

    /// Deletions in one stream, with no marker between them.
    private record Deletions(String stream, EntryPosition position, long lastMillis) {}

    private final int databaseMask;
    private final Safeguards safeguards;
    private final Map<String, Command> commands = new TreeMap<>();
    private final Map<String, NavigableMap<EntryPosition, String>> idsByStream = new TreeMap<>();
    private final List<Deletions> deletions = new ArrayList<>();
    private final Set<String> readFiles = new HashSet<>();
    private final List<DamagedFile> damage = new ArrayList<>();

    /// @param databaseMask only flushes that deleted keys of these databases count
    public FlushLog(int databaseMask, Safeguards safeguards) {
        this.databaseMask = databaseMask;
        this.safeguards = safeguards;
    }

    /// Reads those files of a route that match, and that may have a flush.
    public void read(Route route, Predicate<FeedSegment> isWanted) throws IOException {
        Set<String> streams = route.cut().stream().map(FeedPosition::stream).collect(Collectors.toSet());
        List<FeedSegment> unread = route.segments().stream()
                .filter(segment -> segment.kind() != FeedSegment.Kind.PLAIN && isWanted.test(segment))
                .filter(segment -> !readFiles.contains(route.namespace() + "/" + segment.file()))
                .toList();
        SegmentQueue files = new SegmentQueue(unread);
        for (FeedSegment segment : unread) {
            readFiles.add(route.namespace() + "/" + segment.file());
            try {
                files.readNext().stream()
                        .filter(page -> streams.contains(page.stream()))
                        .forEach(this::add);
            } catch (DamagedFile damaged) {
                damage.add(damaged);
            }
        }
    }

    /// Returns the files that could not be read.
    public List<DamagedFile> damage() {
        return damage;
    }

    private void add(FeedPage page) {
        boolean continuesDeletions = false;
        for (PackedEntries entries = page.entries(); entries.next(); ) {
            FeedEntry entry = entries.isOfFlush() ? entries.entry() : null;
            String id = entry == null ? null : entry.flush();
            if (entry != null && id != null) {
                Command command = commands.computeIfAbsent(id, _ -> new Command());
                command.markers.merge(page.stream(), entries.id(), FlushLog::earlier);
                command.startMillis = Math.min(command.startMillis, entry.millis());
                command.markedMillis = Math.max(command.markedMillis, entry.millis());
                idsByStream.computeIfAbsent(page.stream(), _ -> new TreeMap<>()).put(entries.id(), id);
                continuesDeletions = false;
            } else if (entry != null && entry.effect().key().isInAnyOf(databaseMask)) {
                if (continuesDeletions) {
                    deletions.removeLast();
                }
                deletions.add(new Deletions(page.stream(), entries.id(), entry.millis()));
                continuesDeletions = true;
            }
        }
    }

    private static EntryPosition earlier(EntryPosition one, EntryPosition other) {
        return one.isAfter(other) ? other : one;
    }

    /// Returns the flushes that have deleted keys, oldest first.
    public List<Flush> flushes() {
        // This stands for the commands whose markers precede the files that were read.
        Command unknown = new Command();
        unknown.startMillis = 0;
        commands.values().forEach(command -> command.deletedMillis = 0);
        for (Deletions run : deletions) {
            Map.Entry<EntryPosition, String> marker = idsByStream
                    .getOrDefault(run.stream, Collections.emptyNavigableMap())
                    .floorEntry(run.position);
            Command command = marker == null ? unknown : Objects.requireNonNull(commands.get(marker.getValue()));
            command.deletedMillis = Math.max(command.deletedMillis, run.lastMillis);
        }
        List<List<Command>> groups = new ArrayList<>();
        commands.values().stream()
                .sorted(Comparator.<Command>comparingLong(command -> command.startMillis)
                        .thenComparing(command -> Collections.min(command.markers.values())))
                .forEach(command -> {
                    if (groups.isEmpty() || !joins(groups.getLast(), command)) {
                        groups.add(new ArrayList<>());
                    }
                    groups.getLast().add(command);
                });
        groups.addFirst(List.of(unknown));
        return groups.stream()
                .map(group -> group.stream()
                        .filter(command -> command.deletedMillis > 0)
                        .toList())
                .filter(deleting -> !deleting.isEmpty())
                .map(FlushLog::toFlush)
                .toList();
    }

    /// A command that has deleted keys of the same slots again is a new mistake. One that has deleted nothing is not.
    private boolean joins(List<Command> group, Command next) {
        return safeguards.has(Safeguard.JOIN_FLUSHES_OF_MASTERS)
                && group.stream().anyMatch(earlier -> next.startMillis <= earlier.endMillis() + JOIN_MILLIS)
                && (next.deletedMillis == 0
                        || group.stream()
                                .filter(earlier -> earlier.deletedMillis > 0)
                                .allMatch(earlier ->
                                        Collections.disjoint(earlier.markers.keySet(), next.markers.keySet())));
    }

    private static Flush toFlush(List<Command> group) {
        Map<String, EntryPosition> markers = new TreeMap<>();
        group.forEach(command -> markers.putAll(command.markers));
        return new Flush(
                group.getFirst().startMillis,
                group.getFirst().markedMillis,
                group.stream().mapToLong(Command::endMillis).max().orElseThrow(),
                markers,
                group.size());
    }
}
