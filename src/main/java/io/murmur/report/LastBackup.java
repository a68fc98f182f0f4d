package io.murmur.report;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.load.RestoreTimes;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument;
import io.murmur.server.redis.backup.BackupListener;
import io.murmur.storage.DurableFile;
import io.murmur.storage.StateFile;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Records when the last backup of the cluster was complete, which period can be restored, and when a restore was last
/// rehearsed. `bin/murmur backup` notifies the nodes that it reaches, and the others learn the times from them.
/// Thread-safe.
public final class LastBackup implements BackupListener {

    public static final String FILE = "last-backup";

    /// The period grows every few seconds, and is stored only this often. A restart can shorten it by that much.
    static final long STORE_PERIOD_MILLIS = 60_000;

    private static final int FORMAT = 1;
    private static final long NEVER = 0;
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    private record State(long backupMillis, RestoreTimes times) {

        byte[] encode() {
            BytesWriter out = new BytesWriter(0).u8(FORMAT).i64(backupMillis);
            times.writeTo(out);
            return out.toByteArray();
        }

        /// Release 0.7 neither writes nor reads the bytes after the time of the backup.
        static State decode(byte[] bytes) {
            BytesReader in = new BytesReader(bytes);
            if (in.u8() != FORMAT) {
                throw new MalformedBytes("its format is unknown");
            }
            return new State(in.i64(), in.remaining() == 0 ? RestoreTimes.NONE : RestoreTimes.readFrom(in));
        }
    }

    private final StateFile<State> file;
    private final LongSupplier wallMillis;
    private long backupMillis;
    private RestoreTimes times;
    private State stored;
    private long storedAtMillis = NEVER;

    /// @param wallMillis provides the cluster's time
    public LastBackup(DurableFile durable, LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
        this.file = new StateFile<>(
                durable,
                new StateFile.Codec<>(
                        new State(NEVER, RestoreTimes.NONE),
                        State::encode,
                        State::decode,
                        "this node does not know the time of the last backup"));
        this.stored = file.read();
        this.backupMillis = stored.backupMillis();
        this.times = stored.times();
    }

    /// Records that a backup has just been completed.
    @Override
    public synchronized void onBackupComplete() {
        backupMillis = wallMillis.getAsLong();
        storeIfDue();
    }

    @Override
    public synchronized void onRestorable(long fromMillis, long untilMillis) {
        if (fromMillis > NEVER && untilMillis >= fromMillis) {
            // A period that ends in the future would hide that the follower has stopped.
            long nowMillis = wallMillis.getAsLong();
            setPeriod(Math.min(fromMillis, nowMillis), Math.min(untilMillis, nowMillis));
        }
    }

    @Override
    public synchronized void onFollowerRetired() {
        setPeriod(NEVER, NEVER);
    }

    private void setPeriod(long fromMillis, long untilMillis) {
        // This report must win against the previous one, even if that came from a node whose clock is a little ahead.
        long previousMillis = isInFuture(times.reportedMillis()) ? NEVER : times.reportedMillis();
        times = times.withPeriod(Math.max(wallMillis.getAsLong(), previousMillis + 1), fromMillis, untilMillis);
        storeIfDue();
    }

    @Override
    public synchronized void onRehearsed(long finishedMillis) {
        learn(RestoreTimes.NONE.withRehearsal(finishedMillis));
    }

    /// Adopts the time of the last backup that another node knows, if it is later.
    synchronized void learn(long millis) {
        if (replaces(millis, backupMillis)) {
            backupMillis = millis;
            storeIfDue();
        }
    }

    /// Adopts the period and the rehearsal that another node knows, each if it is later.
    synchronized void learn(RestoreTimes other) {
        if (replaces(other.reportedMillis(), times.reportedMillis())) {
            times = other.withRehearsal(times.rehearsalMillis());
        }
        if (replaces(other.rehearsalMillis(), times.rehearsalMillis())) {
            times = times.withRehearsal(other.rehearsalMillis());
        }
        storeIfDue();
    }

    /// A time in the future comes from a wrong clock. It is never adopted, and any other time replaces it, because it
    /// would hide missing backups.
    private boolean replaces(long millis, long knownMillis) {
        return millis > NEVER && !isInFuture(millis) && (millis > knownMillis || isInFuture(knownMillis));
    }

    /// Stores what has changed. Must also be called regularly, to store the last period of a follower that has stopped.
    synchronized void storeIfDue() {
        State state = new State(backupMillis, times);
        long nowMillis = wallMillis.getAsLong();
        boolean isUrgent = backupMillis != stored.backupMillis()
                || times.rehearsalMillis() != stored.times().rehearsalMillis()
                || times.hasPeriod() != stored.times().hasPeriod();
        if (isUrgent || (!state.equals(stored) && Math.abs(nowMillis - storedAtMillis) >= STORE_PERIOD_MILLIS)) {
            stored = state;
            storedAtMillis = nowMillis;
            file.storeAsync(state);
        }
    }

    /// Returns the cluster's time of the last backup, or 0 if none is known.
    synchronized long millis() {
        return backupMillis;
    }

    synchronized RestoreTimes times() {
        return times;
    }

    /// Returns the ages for operators. Without a feed there is nothing to follow, so an earlier period is left out.
    ///
    /// @param feeds the namespaces that have a change feed
    public synchronized Backups describe(List<String> feeds) {
        ClusterDocument.Restorable period = feeds.isEmpty() || !times.hasPeriod() || isInFuture(times.untilMillis())
                ? null
                : new ClusterDocument.Restorable(secondsSince(times.fromMillis()), secondsSince(times.untilMillis()));
        return new Backups(feeds, ageSeconds(backupMillis), period, ageSeconds(times.rehearsalMillis()));
    }

    private @Nullable Double ageSeconds(long millis) {
        return millis == NEVER || isInFuture(millis) ? null : secondsSince(millis);
    }

    private boolean isInFuture(long millis) {
        return millis > wallMillis.getAsLong() + CLOCK_TOLERANCE_MILLIS;
    }

    private double secondsSince(long millis) {
        return Math.max(0, wallMillis.getAsLong() - millis) / 1e3;
    }
}
