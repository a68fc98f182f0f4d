package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Frees the hidden rows of a [StagedCopy] that has received no page for a minute. Only the writer of the rows does
/// this, because no other replica can be sure that the copy will not continue.
///
/// It removes the values with ordinary events, which reach the other replicas through anti-entropy. The [RowStage]
/// stays in the head, because it must go on hiding the values on a replica that lacks those events.
///
/// @param stage the sibling of the head that holds the copy's `RowStage`
/// @param objects returns the head or a row
/// @param events changes the head or a row with one new event
public record AbandonedCopy(
        Key owner,
        Sibling stage,
        LocalCollection local,
        Function<Key, StoredObject> objects,
        BiConsumer<Key, BiFunction<NewEvents, Terms, StoredObject>> events) {

    /// Returns a stage of this writer whose rows are not all freed, or null.
    public static @Nullable Sibling unfreedIn(StoredObject head, ActorId writer) {
        return RowStage.allIn(head).stream()
                .filter(stage ->
                        stage.isWrittenBy(writer) && !RowStage.of(stage).isFreed())
                .findFirst()
                .orElse(null);
    }

    /// Returns whether it is time to free the stages of a head. A key that does not exist is purged instead.
    public static boolean isDueIn(StoredObject head, long wallMillis) {
        return head.isAliveAt(wallMillis) && !RowStage.isRunningIn(head, wallMillis);
    }

    /// Frees at most `rowsMax` rows, and returns how many it has used.
    public int free(int rowsMax) {
        if (rowsMax <= 0) {
            return 0;
        }
        RowStage hidden = RowStage.of(stage);
        IntervalSet left = hidden.counters().minus(hidden.counters().upTo(hidden.freedUpTo()));
        Map<Key, StoredObject> rows = new LinkedHashMap<>();
        long reached = left.to(0);
        int used = 0;
        for (Map.Entry<Dot, Key> event : local.index()
                .values(upTo(left.from(0) - 1), upTo(left.to(0)), rowsMax)
                .entrySet()) {
            StoredObject row = objects.apply(event.getValue());
            rows.put(event.getValue(), row);
            used += 1 + row.valueBytes() / LocalCollection.BYTES_PER_ROW;
            if (used >= rowsMax) {
                reached = event.getKey().counter();
                break;
            }
        }

        // Nothing is written before all rows have been read, because a row can be damaged.
        RowStage next = hidden.withFreedUpTo(reached);
        StoredObject head = objects.apply(owner);
        events.accept(
                owner,
                (event, terms) -> terms.merge()
                        .applyElementChange(
                                head,
                                stage::equals,
                                List.of(new Sibling(
                                        event.first(), event.hybridTime(), terms.operation(), null, null, next))));
        rows.forEach((key, row) -> events.accept(
                key,
                (event, terms) -> terms.merge()
                        .applyElementChange(
                                row,
                                old -> old.isRemoval() || RowStage.hides(List.of(stage), old),
                                List.of(event.asMarker(terms)))));
        return Math.max(1, used);
    }

    private VersionVector upTo(long counter) {
        return VersionVector.EMPTY.raisedTo(stage.dot().actor(), counter);
    }
}
