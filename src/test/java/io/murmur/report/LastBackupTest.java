package io.murmur.report;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.metrics.NodeMetrics;
import io.murmur.storage.DurableFile;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LastBackupTest {

    private static final long HOUR = 3_600_000;

    @TempDir
    private Path folder = Path.of("");

    @AutoClose
    private final NodeMetrics metrics = new NodeMetrics();

    private volatile long nowMillis = 100 * HOUR;

    private LastBackup open() {
        return new LastBackup(new DurableFile(folder.resolve(LastBackup.FILE)), metrics, () -> nowMillis);
    }

    private void awaitStored(long millis) throws Exception {
        await("a restarted node knows the time", () -> open().millis() == millis);
    }

    @Test
    void keepsTheLatestTimeThatAnyNodeKnows() throws Exception {
        LastBackup backup = open();
        backup.learn(0);
        assertNull(backup.ageSeconds());
        assertFalse(metrics.scrape().contains("murmur_backup_age_seconds"));

        backup.learn(98 * HOUR);
        backup.learn(97 * HOUR);

        assertEquals(7_200, backup.ageSeconds());
        assertTrue(metrics.scrape().contains("murmur_backup_age_seconds 7200"));
        awaitStored(98 * HOUR);
    }

    @Test
    void timeOfAWrongClockDoesNotHideTheAge() throws Exception {
        LastBackup backup = open();
        backup.learn(200 * HOUR);
        assertNull(backup.ageSeconds());

        backup.onBackupComplete();
        awaitStored(100 * HOUR);
        nowMillis = 50 * HOUR;
        assertNull(backup.ageSeconds());

        backup.learn(49 * HOUR);
        assertEquals(3_600, backup.ageSeconds());
        awaitStored(49 * HOUR);
    }
}
