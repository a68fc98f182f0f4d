package io.murmur.backup.aws.credentials;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.aws.AwsCredentials;
import io.murmur.backup.aws.Retries;
import io.murmur.backup.aws.TransientFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests when credentials are renewed, with a virtual clock and a source that the test controls.
@Timeout(120)
final class RenewingCredentialsTest {

    private static final int ATTEMPTS = 3;

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger fetches = new AtomicInteger();
    private final Queue<IOException> failures = new ConcurrentLinkedQueue<>();
    /// Each fetch takes a permit, so a test can hold up a renewal.
    private final Semaphore permits = new Semaphore(1000);

    private volatile Duration lifetime = Duration.ofHours(1);
    private final RenewingCredentials credentials = new RenewingCredentials(
            new CredentialSource("the test", this::fetch), new Retries(ATTEMPTS, Duration.ZERO), nanos::get);

    /// Returns credentials whose id is the number of the fetch.
    private Issued fetch() throws IOException {
        String id = Integer.toString(fetches.incrementAndGet());
        try {
            permits.acquire();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        IOException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
        return Issued.until(
                new AwsCredentials(id, "secret", null),
                Instant.EPOCH.plus(lifetime).toString(),
                Instant.EPOCH);
    }

    private String idAfter(Duration time) throws IOException {
        nanos.addAndGet(time.toNanos());
        return credentials.current().keyId();
    }

    private record Transfer(Thread thread, FutureTask<AwsCredentials> result) {}

    /// Runs `action` in a new thread, and returns when that thread waits for a permit or for another renewal.
    private static Transfer startUntilBlocked(Retries.Attempt<AwsCredentials> action) throws InterruptedException {
        FutureTask<AwsCredentials> result = new FutureTask<>(action::run);
        Thread thread = Thread.ofPlatform().daemon().start(result);
        await("the thread waits", () -> thread.getState() == Thread.State.WAITING);
        return new Transfer(thread, result);
    }

    @Test
    void renewsTenMinutesBeforeExpiry() throws IOException {
        assertEquals("1", idAfter(Duration.ZERO));
        assertEquals("1", idAfter(Duration.ofMinutes(49)));
        assertEquals("2", idAfter(Duration.ofMinutes(1)));
        assertEquals("2", idAfter(Duration.ofMinutes(49)));
    }

    @Test
    void keepsTheOldCredentialsWhileTheIssuerIsDown() throws IOException {
        credentials.current();
        failures.addAll(Collections.nCopies(2, new TransientFailure("down", null)));
        assertEquals("1", idAfter(Duration.ofMinutes(50)));
        assertEquals("1", idAfter(Duration.ofSeconds(1)));
        assertEquals(2, fetches.get());
        assertEquals("1", idAfter(RenewingCredentials.EARLY_INTERVAL_MIN));
        assertEquals("4", idAfter(RenewingCredentials.EARLY_INTERVAL_MIN));
    }

    @Test
    void usesCredentialsThatSeemExpiredWithoutFloodingTheIssuer() throws IOException {
        lifetime = Duration.ofHours(-5);
        assertEquals("1", idAfter(Duration.ZERO));
        assertEquals("1", idAfter(Duration.ofSeconds(1)));
        assertEquals("2", idAfter(RenewingCredentials.EARLY_INTERVAL_MIN));
    }

    @Test
    void retriesOnlyTransientFailuresUntilTheSourceHasWorked() throws IOException {
        failures.add(new IOException("wrong role"));
        assertEquals(
                "cannot get S3 credentials from the test: wrong role",
                assertThrows(IOException.class, credentials::current).getMessage());
        failures.add(new TransientFailure("down", null));
        assertEquals("3", idAfter(Duration.ZERO));
        failures.add(new IOException("the file is empty"));
        assertEquals("5", credentials.replace(credentials.current()).keyId());
    }

    @Test
    void earlyRenewalDoesNotHoldUpOtherTransfers() throws Exception {
        credentials.current();
        permits.drainPermits();
        nanos.addAndGet(Duration.ofMinutes(55).toNanos());
        Transfer renewing = startUntilBlocked(credentials::current);
        assertEquals("1", idAfter(Duration.ZERO));
        permits.release();
        assertEquals("2", renewing.result().get().keyId());
    }

    private List<Transfer> refuseInParallel() throws Exception {
        AwsCredentials refused = credentials.current();
        permits.drainPermits();
        List<Transfer> transfers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            transfers.add(startUntilBlocked(() -> credentials.replace(refused)));
        }
        return transfers;
    }

    @Test
    void parallelTransfersShareOneRenewal() throws Exception {
        List<Transfer> transfers = refuseInParallel();
        permits.release(1000);
        for (Transfer transfer : transfers) {
            assertEquals("2", transfer.result().get().keyId());
        }
        assertEquals(2, fetches.get());
    }

    @Test
    void parallelTransfersShareOneFailure() throws Exception {
        List<Transfer> transfers = refuseInParallel();
        failures.addAll(Collections.nCopies(ATTEMPTS, new TransientFailure("down", null)));
        permits.release(1000);
        for (Transfer transfer : transfers) {
            Exception failure = assertThrows(ExecutionException.class, transfer.result()::get);
            assertTrue(failure.toString().endsWith("from the test: down"), failure::toString);
        }
        assertEquals(1 + ATTEMPTS, fetches.get());
        assertEquals("5", credentials.replace(credentials.current()).keyId());
    }

    @Test
    void interruptFailsOnlyItsOwnTransfer() throws Exception {
        List<Transfer> transfers = refuseInParallel();
        transfers.getFirst().thread().interrupt();
        assertThrows(ExecutionException.class, transfers.getFirst().result()::get);
        permits.release(1000);
        assertEquals("3", transfers.getLast().result().get().keyId());
    }
}
