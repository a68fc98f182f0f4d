package io.murmur.shard;

import io.murmur.consensus.group.Checkpoint;
import io.murmur.storage.Room;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Creates the replicas that the partition map gives to a shard, and deletes the rows of those that it takes away. For
/// the thread of the shard.
///
/// Both are written to the disk in the background, behind what the settler is writing. A replica takes part when its
/// blank state is there.
final class Hosting {

    private final Shard shard;
    private final Executor background;

    /// What is to be written for each group: its blank state, or null.
    private SortedMap<Integer, @Nullable Checkpoint> due = new TreeMap<>();

    private SortedMap<Integer, @Nullable Checkpoint> writing = new TreeMap<>();

    Hosting(Shard shard, Executor background) {
        this.shard = shard;
        this.background = background;
    }

    /// The shard is to have a replica that it lacks.
    void add(int partition, Checkpoint blank) {
        boolean isOnItsWay = due.containsKey(partition) ? due.get(partition) != null : writing.get(partition) != null;
        if (!isOnItsWay) {
            due.put(partition, blank);
        }
    }

    /// The shard is to have no replica.
    ///
    /// @param hasRows whether it has had one until now
    void drop(int partition, boolean hasRows) {
        if (hasRows || due.get(partition) != null || writing.get(partition) != null) {
            due.put(partition, null);
        }
    }

    /// Begins to write, if there is something to. Call it when the log has all records that were made.
    void write(StoredRows stored, long nextRecord) {
        if (due.isEmpty() || !writing.isEmpty() || shard.room() == Room.NONE || !shard.uses(stored)) {
            return;
        }
        SortedMap<Integer, @Nullable Checkpoint> states = due;
        writing = states;
        due = new TreeMap<>();
        background.execute(() -> {
            try {
                stored.reset(states, nextRecord);
                shard.runLater(() -> written(stored, states));
            } catch (IOException | UncheckedIOException failed) {
                shard.runLater(() -> shard.interrupted(String.valueOf(failed.getMessage()), failed));
            }
        });
    }

    private void written(StoredRows stored, SortedMap<Integer, @Nullable Checkpoint> states) {
        if (shard.uses(stored)) {
            writing = new TreeMap<>();
            states.forEach((partition, blank) -> {
                if (blank != null && !due.containsKey(partition)) {
                    shard.host(partition, blank);
                }
            });
        }
    }
}
