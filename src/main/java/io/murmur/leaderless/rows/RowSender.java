package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.OmittedElements;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Collects the rows of one collection that another replica lacks. The lane does this between two changes, so the rows
/// and the head show one moment.
///
/// @param objects returns the head or a row
public record RowSender(Key owner, LocalCollection local, Function<Key, StoredObject> objects, RowLimits limits) {
    private static final long STEP_BYTES_MAX = 1 << 20;
    private static final long WHOLE_BYTES_MAX = 16 << 20;

    private boolean travelsWhole() {
        return local.count() <= limits.wholeElements() && local.bytes() <= WHOLE_BYTES_MAX && !local.isRebuilding();
    }

    /// Returns the maximum number of rows in a page. A collection that is sent whole may need two rows per element,
    /// because each element may have replaced a removed one.
    private int rowsMax() {
        return limits.stepRows()
                + (travelsWhole()
                        ? (int) Math.min(
                                2L * limits.wholeElements(),
                                WHOLE_BYTES_MAX / RowDelta.KEY_COPIES / (1 + owner.length()))
                        : 0);
    }

    /// Returns the next page for a replica with the version `known`, or null if this replica must catch up first.
    ///
    /// Only the last page includes events beyond those that are complete here. Otherwise a missing event could
    /// arrive here after the transfer has passed its position, and supersede an event that has not been sent yet.
    /// The receiver would then get neither.
    public @Nullable RowDelta pageAfter(RowVersion known, RowVersion own) {
        StoredObject head = objects.apply(owner);
        VersionVector start = known.complete();
        VersionVector reached = own.complete().intersect(own.newest());
        long bytesMax = travelsWhole() ? 2 * WHOLE_BYTES_MAX : STEP_BYTES_MAX;
        Map<Key, StoredObject> rows = new LinkedHashMap<>();
        Map<Dot, Key> events = local.index().events(head, start, own.newest(), rowsMax() + 1);
        boolean hasMore =
                events.size() > rowsMax() || load(events, bytesMax, rows).size() < events.size();
        if (hasMore) {
            rows.clear();
            List<Dot> sent = load(local.index().events(head, start, reached, rowsMax()), bytesMax, rows);
            reached = start;
            for (Dot dot : sent) {
                reached = reached.with(dot);
            }
        }
        return hasMore && rows.isEmpty()
                ? null
                : new RowDelta(head, rows, List.of(), start, reached, hasMore).omitting(known.head());
    }

    /// Returns the head and the rows for a page of anti-entropy.
    ///
    /// @param listed the events of this collection that the page lists
    /// @param isListComplete whether the requester lacks no others
    public RowDelta forRepair(Map<Dot, Key> listed, boolean isListComplete, PartitionClock known) {
        StoredObject head = objects.apply(owner);
        Map<Dot, Key> events = new LinkedHashMap<>(listed);
        if (travelsWhole() && !isListComplete) {
            events.putAll(eventsOutside(known));
        }
        Map<Key, StoredObject> rows = new LinkedHashMap<>();
        load(events, travelsWhole() ? 2 * WHOLE_BYTES_MAX : STEP_BYTES_MAX, rows);
        return new RowDelta(OmittedElements.omit(head, known::covers), rows);
    }

    /// Returns the rows of the first events that a replica with this clock lacks.
    public Map<Dot, Key> eventsOutside(PartitionClock known) {
        StoredObject head = objects.apply(owner);
        Map<Dot, Key> events = local.index()
                .events(
                        head,
                        known.withoutGaps(),
                        local.version(head, VersionVector.EMPTY).newest(),
                        rowsMax());
        events.keySet().removeIf(known::covers);
        return events;
    }

    /// Adds the rows of the first events to `rows`, and returns those events.
    private List<Dot> load(Map<Dot, Key> events, long bytesMax, Map<Key, StoredObject> rows) {
        List<Dot> loaded = new ArrayList<>(events.size());
        long bytes = 0;
        for (Map.Entry<Dot, Key> event : events.entrySet()) {
            if (bytes >= bytesMax) {
                break;
            }
            bytes += event.getValue().length()
                    + rows.computeIfAbsent(event.getValue(), objects).encodedBytesMin();
            loaded.add(event.getKey());
        }
        return loaded;
    }
}
