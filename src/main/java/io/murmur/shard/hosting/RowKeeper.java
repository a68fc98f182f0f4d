package io.murmur.shard.hosting;

import io.murmur.storage.FreeSpace;
import io.murmur.storage.ReplacedRows;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes and deletes the copies of [ReplacedRows] in the background. The replicas that ask at the same time share one
/// copy. A failure is logged, and does not hold up their repair. Used only on the shard's thread.
public final class RowKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(RowKeeper.class);

    private final ShardThread thread;
    private final ShardFiles files;
    private final Executor background;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isBusy;

    RowKeeper(ShardThread thread, ShardFiles files, Executor background) {
        this.thread = thread;
        this.files = files;
        this.background = background;
    }

    /// Copies the stored rows as they are now or a moment later, and then runs `onDone`.
    void keep(Runnable onDone) {
        waiting.add(onDone);
        thread.runLater(this::copyIfWanted);
    }

    private void copyIfWanted() {
        ReplacedRows copies = files.disk().replacedRows();
        if (isBusy || waiting.isEmpty()) {
            return;
        }
        List<Runnable> served = List.copyOf(waiting);
        waiting.clear();
        StoredRows rows = files.stored();
        long wallMillis = thread.now().wallMillis();
        boolean hasSpace = files.currentFreeSpace() == FreeSpace.ENOUGH;
        inBackground(() -> copy(copies, rows, hasSpace, wallMillis), () -> served.forEach(Runnable::run));
    }

    private static void copy(@Nullable ReplacedRows copies, StoredRows rows, boolean hasSpace, long wallMillis) {
        try {
            if (!hasSpace) {
                LOG.warn("No copy of the rows that are being replaced was kept: the disk is nearly full");
            } else if (copies != null) {
                Path copy = copies.keep(rows, wallMillis);
                LOG.warn("A copy of the rows that are being replaced is kept in {}", copy);
            }
        } catch (IOException failure) {
            LOG.warn("No copy of the rows that are being replaced was kept: {}", failure.getMessage());
        }
    }

    /// Deletes the copies that are old, or all of them if disk space is short. Must be called regularly.
    public void deleteOldCopies() {
        ReplacedRows copies = files.disk().replacedRows();
        if (copies != null && !isBusy) {
            long limitMillis = files.currentFreeSpace() == FreeSpace.ENOUGH
                    ? thread.now().wallMillis() - ReplacedRows.KEEP_MILLIS
                    : Long.MAX_VALUE;
            inBackground(() -> delete(copies, limitMillis), () -> {});
        }
    }

    private static void delete(ReplacedRows copies, long limitMillis) {
        try {
            copies.deleteBefore(limitMillis);
        } catch (IOException failure) {
            LOG.warn(
                    "The copies of replaced rows in {} cannot be deleted: {}",
                    copies.directory(),
                    failure.getMessage());
        }
    }

    private void inBackground(Runnable task, Runnable onDone) {
        isBusy = true;
        background.execute(() -> {
            task.run();
            thread.runLater(() -> {
                isBusy = false;
                onDone.run();
                copyIfWanted();
            });
        });
    }
}
