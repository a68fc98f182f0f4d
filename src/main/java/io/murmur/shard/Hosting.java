package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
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
/// Both are written to the disk in the background, behind any checkpoint. A replica takes part when its
/// blank state is there.
final class Hosting {

    private final ShardThread thread;
    private final ShardFiles files;
    private final ShardFiles.Owner owner;
    private final Executor background;

    /// What is to be written for each group: its blank state, or null.
    private SortedMap<GroupId, StoredRows.@Nullable State> due = new TreeMap<>();

    private SortedMap<GroupId, StoredRows.@Nullable State> writing = new TreeMap<>();

    Hosting(ShardThread thread, ShardFiles files, ShardFiles.Owner owner, Executor background) {
        this.thread = thread;
        this.files = files;
        this.owner = owner;
        this.background = background;
    }

    /// The shard is to have a replica that it lacks.
    void add(GroupId group, StoredRows.State blank) {
        boolean isOnItsWay = due.containsKey(group) ? due.get(group) != null : writing.get(group) != null;
        if (!isOnItsWay) {
            due.put(group, blank);
        }
    }

    /// The shard is to have no replica.
    ///
    /// @param hasRows whether it has had one until now
    void drop(GroupId group, boolean hasRows) {
        if (hasRows || due.get(group) != null || writing.get(group) != null) {
            due.put(group, null);
        }
    }

    /// Begins to write, if there is something to. Call it when the log has all records that were made.
    void write(StoredRows stored, long nextRecord) {
        if (due.isEmpty() || !writing.isEmpty() || files.room() == Room.NONE || !files.uses(stored)) {
            return;
        }
        SortedMap<GroupId, StoredRows.@Nullable State> states = due;
        writing = states;
        due = new TreeMap<>();
        background.execute(() -> {
            try {
                stored.reset(states, nextRecord);
                thread.runLater(() -> written(stored, states));
            } catch (IOException | UncheckedIOException failed) {
                thread.runLater(() -> thread.interrupted(String.valueOf(failed.getMessage()), failed));
            }
        });
    }

    private void written(StoredRows stored, SortedMap<GroupId, StoredRows.@Nullable State> states) {
        if (files.uses(stored)) {
            writing = new TreeMap<>();
            states.forEach((group, blank) -> {
                if (blank != null && !due.containsKey(group)) {
                    owner.created(group, blank);
                }
            });
        }
    }
}
