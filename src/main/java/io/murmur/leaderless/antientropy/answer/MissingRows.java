package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowSender;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Adds the rows of large collections to the answer of one survey. Other objects are read later, one by one. Rows are
/// read by the lane, together with their head, so that the requester gets all elements of a write at once. Mutable.
final class MissingRows {
    private final RowStore store;
    private final Function<Key, RowLimits> limits;
    private long bytesLeft;

    MissingRows(RowStore store, Function<Key, RowLimits> limits, long bytesMax) {
        this.store = store;
        this.limits = limits;
        this.bytesLeft = bytesMax;
    }

    /// Returns the answer with its collections. It ends before the first row for which there is no room.
    SurveyAnswer.Missing addTo(SurveyAnswer.Missing missing, PartitionClock known) {
        Map<Key, Map<Dot, Key>> unread = new TreeMap<>();
        // An incomplete list of events may contain those of a head, but end before those of its rows.
        boolean mayHaveLoneHeads = !missing.isComplete() && LocalCollection.existsIn(store, missing.partition());
        for (SurveyAnswer.LiveDot live : missing.living()) {
            if (live.key().isElementRow()) {
                unread.computeIfAbsent(live.key().owner(), _ -> new LinkedHashMap<>())
                        .put(live.dot(), live.key());
            } else if (mayHaveLoneHeads
                    && !unread.containsKey(live.key())
                    && new LocalCollection(store, missing.partition(), live.key()).count() > 0) {
                unread.put(live.key(), new LinkedHashMap<>());
            }
        }
        if (unread.isEmpty()) {
            return missing;
        }
        Map<Key, RowDelta> collections = new TreeMap<>();
        int count = 0;
        for (SurveyAnswer.LiveDot live : missing.living()) {
            Key owner = live.key().owner();
            Map<Dot, Key> listed = unread.remove(owner);
            if (listed != null && !hasRoom()) {
                break;
            }
            RowDelta delta = listed == null
                    ? collections.get(owner)
                    : collections.compute(owner, (_, _) -> read(missing, owner, listed, known));
            if (delta != null && live.key().isElementRow() && !delta.rows().containsKey(live.key())) {
                break;
            }
            count++;
        }
        boolean hasAll = count == missing.living().size();
        List<SurveyAnswer.LiveDot> living = missing.living().subList(0, count);
        return new SurveyAnswer.Missing(
                missing.partition(),
                missing.root(),
                living,
                hasAll
                        ? missing.looked()
                        : missing.looked().upTo(living.getLast().dot()),
                missing.coversKnown(),
                hasAll && missing.isComplete(),
                collections);
    }

    boolean hasRoom() {
        return bytesLeft > 0;
    }

    private @Nullable RowDelta read(
            SurveyAnswer.Missing missing, Key owner, Map<Dot, Key> listed, PartitionClock known) {
        int partition = missing.partition();
        try {
            RowDelta delta = new RowSender(
                            owner,
                            new LocalCollection(store, partition, owner),
                            key -> store.object(partition, key),
                            limits.apply(owner))
                    .forRepair(listed, missing.isComplete(), known);
            bytesLeft -= delta.encodedBytes();
            // A head without rows is sent as an ordinary object.
            return delta.rows().isEmpty() ? null : delta;
        } catch (RowStore.Damaged _) {
            return null;
        }
    }
}
