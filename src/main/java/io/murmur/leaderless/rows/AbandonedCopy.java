package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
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

/// Frees the hidden rows of a [StagedCopy] that has received no page for a minute. While the writer of the rows
/// exists, only it does this, because no other replica can be sure that the copy will not continue. If the writer is
/// gone, some replica may have the last page. So each replica first adds a [StageVote] to the head, and frees the rows
/// once it has the votes of all.
///
/// It removes the values with ordinary events, which reach the other replicas through anti-entropy. The [RowStage]
/// stays in the head, because it must go on hiding the values on a replica that lacks those events.
///
/// @param stage the sibling of the head that holds the copy's `RowStage`
/// @param self the writer of this replica
/// @param objects returns the head or a row
/// @param events changes the head or a row with one new event
public record AbandonedCopy(
        Key owner,
        Sibling stage,
        ActorId self,
        LocalCollection local,
        Function<Key, StoredObject> objects,
        BiConsumer<Key, BiFunction<NewEvents, Terms, StoredObject>> events) {

    /// Returns the stages whose rows neither their writer nor this replica has freed completely.
    public static List<Sibling> unfreedIn(StoredObject head, ActorId self) {
        return RowStage.allIn(head).stream()
                .filter(stage -> !progressOf(head, stage, self).isFreed())
                .toList();
    }

    /// Returns a stage with the rows that this replica has freed.
    private static RowStage progressOf(StoredObject head, Sibling stage, ActorId self) {
        Sibling own = ownVoteOn(head, stage, self);
        return own != null && own.part() instanceof StageVote vote
                ? RowStage.of(stage).withFreedUpTo(vote.freedUpTo())
                : RowStage.of(stage);
    }

    public static @Nullable Sibling ownVoteOn(StoredObject head, Sibling stage, ActorId self) {
        return StageVote.allIn(head, stage).stream()
                .filter(vote -> vote.isWrittenBy(self))
                .findFirst()
                .orElse(null);
    }

    /// Returns whether it is time to free the stages of a head. A key that does not exist is purged instead.
    public static boolean isDueIn(StoredObject head, long wallMillis) {
        return head.isAliveAt(wallMillis) && !RowStage.isRunningIn(head, wallMillis);
    }

    /// Frees at most `rowsMax` rows, or votes if this replica has yet to. Returns how many rows it has used.
    public int free(int rowsMax) {
        if (rowsMax <= 0) {
            return 0;
        }
        StoredObject head = objects.apply(owner);
        RowStage hidden = progressOf(head, stage, self);
        if (!stage.isWrittenBy(self) && ownVoteOn(head, stage, self) == null) {
            record(head, hidden);
            return 1;
        }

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
        record(head, hidden.withFreedUpTo(reached));
        rows.forEach((key, row) -> events.accept(
                key,
                (event, terms) -> terms.merge()
                        .applyElementChange(
                                row,
                                old -> old.isRemoval() || RowStage.hides(List.of(stage), old),
                                List.of(event.asMarker(terms)))));
        return Math.max(1, used);
    }

    /// Writes the progress to the stage if this replica is its writer, and otherwise to this replica's vote.
    private void record(StoredObject head, RowStage progress) {
        boolean isWriter = stage.isWrittenBy(self);
        Sibling replaced = isWriter ? stage : ownVoteOn(head, stage, self);
        Part next = isWriter ? progress : new StageVote(progress.type(), stage.dot(), progress.freedUpTo());
        events.accept(
                owner,
                (event, terms) -> terms.merge()
                        .applyElementChange(
                                head,
                                sibling -> sibling.equals(replaced),
                                List.of(new Sibling(
                                        event.first(), event.hybridTime(), terms.operation(), null, null, next))));
    }

    private VersionVector upTo(long counter) {
        return VersionVector.EMPTY.raisedTo(stage.dot().actor(), counter);
    }
}
