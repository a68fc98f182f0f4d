package io.murmur.backup.export;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.tool.CommandFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends reports to all nodes in the background, so that a silent node delays neither the caller nor the other nodes.
/// A report replaces an unsent one of its kind. Errors are ignored: a node that misses a report learns it from the
/// others, and a node of an earlier release does not know every kind. Thread-safe.
final class NodeReports implements AutoCloseable {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final List<Outbox> outboxes = new ArrayList<>();
    private int runningSenders;

    /// The unsent reports for one node, by subcommand.
    private static final class Outbox {
        private final TargetSession node;
        private final SequencedMap<String, Object[]> unsent = new LinkedHashMap<>();
        private boolean hasSender;

        Outbox(TargetSession node) {
            this.node = node;
        }
    }

    NodeReports(TargetCluster cluster) {
        cluster.sessionPerNode().forEach(node -> outboxes.add(new Outbox(node)));
    }

    /// Queues a subcommand of `KV.BACKUP`, which is the first argument.
    synchronized void send(Object... arguments) {
        for (Outbox outbox : outboxes) {
            outbox.unsent.put(arguments[0].toString(), arguments);
            if (!outbox.hasSender) {
                outbox.hasSender = true;
                runningSenders++;
                Thread.startVirtualThread(() -> drain(outbox));
            }
        }
    }

    private void drain(Outbox outbox) {
        for (Object[] report = takeNext(outbox); report != null; report = takeNext(outbox)) {
            try (TargetSession node = outbox.node) {
                var _ = new BackupCalls(node).sendOnce(report);
            } catch (CommandFailed refused) {
                // The session that reads the cluster has the same login, and reports the refusal.
            }
        }
    }

    /// Returns the next report. If there is none, the calling sender must end.
    private synchronized Object @Nullable [] takeNext(Outbox outbox) {
        Map.Entry<String, Object[]> next = outbox.unsent.pollFirstEntry();
        if (next != null) {
            return next.getValue();
        }
        outbox.hasSender = false;
        runningSenders--;
        notifyAll();
        return null;
    }

    /// Waits until all reports have been sent, but only a few seconds for a silent node.
    @Override
    public synchronized void close() {
        long deadlineNanos = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            while (runningSenders > 0 && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
