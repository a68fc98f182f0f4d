package io.murmur.report;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.metrics.NodeMetrics;
import io.murmur.server.http.status.ClusterDocument;
import io.murmur.server.redis.backup.BackupListener;
import io.murmur.storage.DurableFile;
import io.murmur.storage.StateFile;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Records when the last backup of the cluster was complete. `bin/murmur backup` notifies the nodes that it reaches,
/// and the others learn the time from them. Thread-safe.
public final class LastBackup implements BackupListener {

    public static final String FILE = "last-backup";

    private static final int FORMAT = 1;
    private static final long NEVER = 0;
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    private final StateFile<Long> file;
    private final NodeMetrics metrics;
    private final LongSupplier wallMillis;
    private volatile long lastMillis = NEVER;

    /// The period that `backup follow` has reported. It is not stored, because it is reported every few seconds.
    private volatile long restorableFromMillis = NEVER;

    private volatile long restorableUntilMillis = NEVER;

    /// @param wallMillis provides the cluster's time
    public LastBackup(DurableFile stored, NodeMetrics metrics, LongSupplier wallMillis) {
        this.metrics = metrics;
        this.wallMillis = wallMillis;
        this.file = new StateFile<>(
                stored,
                new StateFile.Codec<>(
                        NEVER,
                        millis -> new BytesWriter(0).u8(FORMAT).i64(millis).toByteArray(),
                        LastBackup::decode,
                        "this node does not know the time of the last backup"));
        publish(file.read());
    }

    private static long decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        if (in.u8() != FORMAT) {
            throw new MalformedBytes("its format is unknown");
        }
        return in.i64();
    }

    /// Records that a backup has just been completed.
    @Override
    public void onBackupComplete() {
        store(wallMillis.getAsLong());
    }

    @Override
    public synchronized void onRestorable(long fromMillis, long untilMillis) {
        if (fromMillis <= NEVER || untilMillis < fromMillis) {
            return;
        }
        boolean isFirst = restorableUntilMillis == NEVER;
        restorableFromMillis = fromMillis;
        restorableUntilMillis = untilMillis;
        if (isFirst) {
            metrics.bindRestorable(() -> secondsSince(restorableFromMillis), () -> secondsSince(restorableUntilMillis));
        }
    }

    /// Returns the period that can be restored, or null if no continuous backup has reported one.
    public ClusterDocument.@Nullable Restorable restorable() {
        return restorableUntilMillis == NEVER
                ? null
                : new ClusterDocument.Restorable(
                        secondsSince(restorableFromMillis), secondsSince(restorableUntilMillis));
    }

    /// Adopts the time that another node knows, if it is later. A time in the future comes from a wrong clock. It is
    /// never adopted, and any other time replaces it, because it would hide missing backups.
    synchronized void learn(long millis) {
        if (millis > NEVER && !isInFuture(millis) && (millis > lastMillis || isInFuture(lastMillis))) {
            store(millis);
        }
    }

    /// Returns the cluster's time of the last backup, or 0 if none is known.
    public long millis() {
        return lastMillis;
    }

    /// Returns the time since the last backup, or null if none is known or its time is in the future.
    @Nullable
    public Double ageSeconds() {
        long millis = lastMillis;
        return millis == NEVER || isInFuture(millis) ? null : secondsSince(millis);
    }

    private boolean isInFuture(long millis) {
        return millis > wallMillis.getAsLong() + CLOCK_TOLERANCE_MILLIS;
    }

    private double secondsSince(long millis) {
        return Math.max(0, wallMillis.getAsLong() - millis) / 1e3;
    }

    private synchronized void store(long millis) {
        file.storeAsync(millis);
        publish(millis);
    }

    /// Publishes the time. The metric of the backup's age is registered only once a backup exists, so that an alert
    /// can distinguish a missing backup from an old one.
    private void publish(long millis) {
        boolean isFirst = lastMillis == NEVER && millis != NEVER;
        lastMillis = millis;
        if (isFirst) {
            metrics.bindBackup(() -> secondsSince(lastMillis));
        }
    }
}
