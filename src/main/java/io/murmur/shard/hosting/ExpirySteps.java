package io.murmur.shard.hosting;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/// Lets the replicas search for expired keys in turn, in short tasks between the shard's batches. Used only on the
/// shard's thread.
///
/// A task serves replicas for about a millisecond, and the next task follows a millisecond later. A mass expiry thus
/// delays a client's command by one short task, however many groups the node has.
final class ExpirySteps {
    private static final long TASK_NANOS = 1_000_000;
    private static final int PAUSE_MILLIS = 1;

    private final ShardThread thread;
    private final Consumer<GroupHost> step;
    private final SequencedSet<GroupHost> waiting = new LinkedHashSet<>();
    private boolean isScheduled;

    /// @param step lets one replica delete some expired keys
    ExpirySteps(ShardThread thread, Consumer<GroupHost> step) {
        this.thread = thread;
        this.step = step;
    }

    /// Gives a replica one step soon.
    void add(GroupHost host) {
        waiting.add(host);
        schedule(0);
    }

    private void schedule(int millis) {
        if (!isScheduled) {
            isScheduled = true;
            thread.runAfter(millis, this::runTask);
        }
    }

    private void runTask() {
        boolean hasWork = !waiting.isEmpty();
        long endNanos = thread.nanos() + TASK_NANOS;
        try {
            // Each task serves at least one replica, even if the thread was descheduled.
            for (boolean hasTime = true; hasTime && !waiting.isEmpty(); hasTime = thread.nanos() - endNanos < 0) {
                step.accept(waiting.removeFirst());
            }
        } finally {
            // The steps must continue after a replica has failed on a corrupt row.
            isScheduled = false;
            if (hasWork) {
                schedule(PAUSE_MILLIS);
            }
        }
    }
}
