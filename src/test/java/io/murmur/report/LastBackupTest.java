package io.murmur.report;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.load.RestoreTimes;
import io.murmur.metrics.NodeMetrics;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument.Restorable;
import io.murmur.storage.DurableFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LastBackupTest {

    private static final long HOUR = 3_600_000;
    private static final List<String> FEEDS = List.of("orders");

    @TempDir
    private Path folder = Path.of("");

    @AutoClose
    private final NodeMetrics metrics = new NodeMetrics();

    private volatile long nowMillis = 100 * HOUR;

    private LastBackup open() {
        return new LastBackup(new DurableFile(folder.resolve(LastBackup.FILE)), () -> nowMillis);
    }

    private static @Nullable Double backupAge(LastBackup backup) {
        return backup.describe(FEEDS).lastBackupAgeSeconds();
    }

    private void awaitStored(RestoreTimes times) throws Exception {
        await("a restarted node knows the times", () -> open().times().equals(times));
    }

    private void awaitStored(long millis) throws Exception {
        await("a restarted node knows the time", () -> open().millis() == millis);
    }

    @Test
    void keepsTheLatestTimeThatAnyNodeKnows() throws Exception {
        LastBackup backup = open();
        metrics.bindBackups(() -> backup.describe(FEEDS));
        backup.learn(0);
        assertNull(backupAge(backup));
        assertFalse(metrics.scrape().contains("murmur_backup_age_seconds"));

        backup.learn(98 * HOUR);
        backup.learn(97 * HOUR);

        assertEquals(7_200, backupAge(backup));
        assertTrue(metrics.scrape().contains("murmur_backup_age_seconds 7200"));
        awaitStored(98 * HOUR);
    }

    @Test
    void timeOfAWrongClockDoesNotHideTheAge() throws Exception {
        LastBackup backup = open();
        backup.learn(200 * HOUR);
        assertNull(backupAge(backup));

        backup.onBackupComplete();
        awaitStored(100 * HOUR);
        nowMillis = 50 * HOUR;
        assertNull(backupAge(backup));

        backup.learn(49 * HOUR);
        assertEquals(3_600, backupAge(backup));
        awaitStored(49 * HOUR);
    }

    @Test
    void storesTheFirstPeriodAtOnceAndItsGrowthOnceAMinute() throws Exception {
        LastBackup backup = open();
        backup.onRestorable(90 * HOUR, nowMillis);
        RestoreTimes first = backup.times();
        awaitStored(first);

        nowMillis = 100 * HOUR + 5_000;
        backup.onRestorable(90 * HOUR, nowMillis);
        assertEquals(first, open().times());

        nowMillis = 100 * HOUR + 5_000 + LastBackup.STORE_PERIOD_MILLIS;
        backup.storeIfDue();
        awaitStored(backup.times());
        assertEquals(new Restorable(36_065, 60), open().describe(FEEDS).restorable());
    }

    @Test
    void adoptsTheLatestReportEvenIfItsPeriodIsShorter() throws Exception {
        LastBackup backup = open();
        backup.learn(new RestoreTimes(98 * HOUR, 10 * HOUR, 98 * HOUR, 97 * HOUR));
        backup.learn(new RestoreTimes(99 * HOUR, 90 * HOUR, 95 * HOUR, 96 * HOUR));
        backup.learn(new RestoreTimes(200 * HOUR, HOUR, 200 * HOUR, 200 * HOUR));
        backup.learn(new RestoreTimes(50 * HOUR, HOUR, 50 * HOUR, 99 * HOUR));
        backup.onRehearsed(98 * HOUR);

        assertEquals(new Backups(FEEDS, null, new Restorable(36_000, 18_000), 3_600.0), backup.describe(FEEDS));
        awaitStored(backup.times());
    }

    @Test
    void periodThatEndsInTheFutureStillAges() throws Exception {
        LastBackup backup = open();
        backup.onRestorable(90 * HOUR, 200 * HOUR);
        nowMillis = 101 * HOUR;

        assertEquals(new Restorable(39_600, 3_600), backup.describe(FEEDS).restorable());
        awaitStored(backup.times());
    }

    @Test
    void periodHasNoSeriesWithoutAFeedOrAfterTheFollowerIsRetired() throws Exception {
        LastBackup backup = open();
        List<String> feeds = new ArrayList<>(FEEDS);
        metrics.bindBackups(() -> backup.describe(feeds));
        RestoreTimes fromFasterClock = new RestoreTimes(nowMillis + 500, 90 * HOUR, 99 * HOUR, 0);
        backup.learn(fromFasterClock);
        assertTrue(metrics.scrape().contains("murmur_backup_newest_moment_age_seconds 3600"));

        feeds.clear();
        assertFalse(metrics.scrape().contains("moment_age"));

        feeds.addAll(FEEDS);
        backup.onFollowerRetired();
        backup.learn(fromFasterClock);
        assertFalse(metrics.scrape().contains("moment_age"));
        awaitStored(backup.times());
    }

    @Test
    void fileStartsWithTheBytesOfEarlierReleases() throws Exception {
        DurableFile file = new DurableFile(folder.resolve(LastBackup.FILE));
        byte[] released = new BytesWriter(0).u8(1).i64(98 * HOUR).toByteArray();
        file.write(released);

        LastBackup backup = open();
        assertEquals(new Backups(FEEDS, 7_200.0, null, null), backup.describe(FEEDS));
        backup.onRehearsed(99 * HOUR);

        awaitStored(backup.times());
        assertArrayEquals(released, Arrays.copyOf(Objects.requireNonNull(file.read()), released.length));
    }
}
