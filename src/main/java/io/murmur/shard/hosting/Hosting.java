package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Creates and deletes replicas on disk when the partition map changes. For a new replica it writes a blank
/// checkpoint, and for a removed replica it deletes the rows. Used only on the shard's thread.
///
/// Both operations run in the background, after any checkpoint that is in progress. A new replica starts only when
/// its blank checkpoint is on disk.
final class Hosting {

    private final ShardThread thread;
    private final ShardFiles files;
    private final ShardFiles.Owner owner;
    private final Executor background;

    /// The pending change for each group: the blank checkpoint of a new replica, or null to delete the replica.
    private SortedMap<GroupId, StoredRows.@Nullable State> pending = new TreeMap<>();

    /// The changes that are being written in the background.
    private SortedMap<GroupId, StoredRows.@Nullable State> writing = new TreeMap<>();

    Hosting(ShardThread thread, ShardFiles files, ShardFiles.Owner owner, Executor background) {
        this.thread = thread;
        this.files = files;
        this.owner = owner;
        this.background = background;
    }

    /// Schedules the creation of a replica that the shard does not have.
    void add(GroupId group, StoredRows.State blankState) {
        // A pending change overrides one that is being written.
        boolean isScheduled = pending.containsKey(group) ? pending.get(group) != null : writing.get(group) != null;
        if (!isScheduled) {
            pending.put(group, blankState);
        }
    }

    /// Schedules the deletion of a replica, or cancels its creation.
    ///
    /// @param hasRows whether the shard has had a running replica of the group until now
    void drop(GroupId group, boolean hasRows) {
        if (hasRows || pending.get(group) != null || writing.get(group) != null) {
            pending.put(group, null);
        }
    }

    /// Starts writing the pending changes, if there are any. Must be called only when all records that the replicas
    /// have written are in the log.
    void write(StoredRows stored, long nextRecord) {
        if (pending.isEmpty()
                || !writing.isEmpty()
                || files.currentFreeSpace() == FreeSpace.NONE
                || !files.uses(stored)) {
            return;
        }
        SortedMap<GroupId, StoredRows.@Nullable State> states = pending;
        writing = states;
        pending = new TreeMap<>();
        background.execute(() -> {
            try {
                stored.reset(states, nextRecord);
                thread.runLater(() -> onWritten(stored, states));
            } catch (IOException | UncheckedIOException failure) {
                thread.runLater(() -> thread.interrupted(String.valueOf(failure.getMessage()), failure));
            }
        });
    }

    private void onWritten(StoredRows stored, SortedMap<GroupId, StoredRows.@Nullable State> states) {
        if (files.uses(stored)) {
            writing = new TreeMap<>();
            states.forEach((group, blankState) -> {
                // Do not start a replica that has been changed again while its checkpoint was being written.
                if (blankState != null && !pending.containsKey(group)) {
                    owner.created(group, blankState);
                }
            });
        }
    }
}
