package io.murmur.node;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.metrics.NodeMetrics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.util.concurrent.atomic.AtomicLong;

/// Records when `bin/murmur backup` last notified this node of a completed backup of the cluster. Thread-safe.
final class LastBackup {

    private static final int FORMAT = 1;
    private static final long NEVER = 0;

    private final StateFile<Long> file;
    private final NodeMetrics metrics;
    private final AtomicLong lastBackupMillis = new AtomicLong(NEVER);

    LastBackup(DataDirectory data, NodeMetrics metrics) {
        this.metrics = metrics;
        this.file = new StateFile<>(
                data.file("last-backup"),
                new StateFile.Codec<>(
                        NEVER,
                        millis -> new BytesWriter(0).u8(FORMAT).i64(millis).toByteArray(),
                        LastBackup::decode,
                        "this node does not know the time of the last backup"));
        updateMetric(file.read());
    }

    private static long decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        if (in.u8() != FORMAT) {
            throw new MalformedBytes("its format is unknown");
        }
        return in.i64();
    }

    void recordCompletion() {
        long nowMillis = System.currentTimeMillis();
        file.storeAsync(nowMillis);
        updateMetric(nowMillis);
    }

    /// Publishes the time for the metric of the backup's age. The metric is registered only once a backup exists, so
    /// that an alert can distinguish a missing backup from an old one.
    private void updateMetric(long millis) {
        // Stores the time. The previous value is `NEVER` only for the first backup, so the metric is registered once.
        if (millis != NEVER && lastBackupMillis.getAndSet(millis) == NEVER) {
            metrics.bindBackup(() -> Math.max(0, System.currentTimeMillis() - lastBackupMillis.get()) / 1e3);
        }
    }
}
