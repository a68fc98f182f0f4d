package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsCredentials;
import io.murmur.backup.aws.Retries;
import io.murmur.backup.aws.TransientFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Holds the credentials that all transfers of a command share, and renews them. Thread-safe.
///
/// There are two kinds of renewal:
///
/// - An *early* renewal happens before the credentials expire. One transfer makes one attempt, while the others
///   continue with the old credentials. A failure is ignored, and the attempt is repeated later.
/// - A *forced* renewal happens when there are no usable credentials: at the start, and after the store has refused
///   them. One transfer makes several attempts. The others wait, and share its result.
///
/// Only the store decides that credentials have expired, so a wrong local clock cannot stop a command.
public final class RenewingCredentials {

    /// The minimum time between two early renewals. It protects an issuer that is down, or whose credentials seem to
    /// have expired already.
    static final Duration EARLY_INTERVAL_MIN = Duration.ofSeconds(15);

    private record Held(AwsCredentials credentials, long renewAtNanos) {}

    private final CredentialSource source;
    private final Retries retries;
    private final LongSupplier nanoClock;
    /// Held during a renewal. It guards [#forcedFailure] and all changes of [#held].
    private final Lock renewalLock = new ReentrantLock();
    private final AtomicLong forcedRenewals = new AtomicLong();
    /// Why the last forced renewal failed; null if it succeeded.
    private @Nullable IOException forcedFailure;

    private volatile @Nullable Held held;

    /// @param nanoClock a monotonic clock, such as [System#nanoTime]
    public RenewingCredentials(CredentialSource source, Retries retries, LongSupplier nanoClock) {
        this.source = source;
        this.retries = retries;
        this.nanoClock = nanoClock;
    }

    /// Returns the name of the source, for messages.
    public String sourceName() {
        return source.toString();
    }

    /// Returns the credentials for the next request.
    public AwsCredentials current() throws IOException {
        Held current = held;
        if (current == null) {
            return replace(null);
        } else if (!isDue(current) || !renewalLock.tryLock()) {
            return current.credentials();
        }
        try {
            return renewEarly();
        } finally {
            renewalLock.unlock();
        }
    }

    private boolean isDue(Held current) {
        return nanoClock.getAsLong() - current.renewAtNanos() >= 0;
    }

    private AwsCredentials renewEarly() {
        Held current = Objects.requireNonNull(held);
        try {
            // Another transfer may have renewed the credentials just before this one got the lock.
            return isDue(current) ? hold(source.fetch()) : current.credentials();
        } catch (IOException failure) {
            // If the source still fails when the credentials have expired, the forced renewal reports it.
            return hold(new Issued(current.credentials(), EARLY_INTERVAL_MIN));
        }
    }

    /// Returns the newest credentials of the source. They equal `refused` if the source has no others.
    ///
    /// @param refused the credentials that the store has refused; null if the caller has none yet
    public AwsCredentials replace(@Nullable AwsCredentials refused) throws IOException {
        long renewalsBefore = forcedRenewals.get();
        try {
            renewalLock.lockInterruptibly();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for S3 credentials");
        }
        try {
            Held current = held;
            boolean hasWaitedForRenewal = forcedRenewals.get() != renewalsBefore;
            if (current != null && !current.credentials().equals(refused)) {
                return current.credentials();
            } else if (hasWaitedForRenewal && forcedFailure != null) {
                throw new IOException(forcedFailure.getMessage(), forcedFailure);
            }
            return hasWaitedForRenewal && current != null ? current.credentials() : renewByForce(current != null);
        } finally {
            renewalLock.unlock();
        }
    }

    /// @param hasWorked whether the source has supplied credentials before. If so, it is configured correctly, and
    ///     any failure may pass. For example, a file may be empty while it is being replaced.
    private AwsCredentials renewByForce(boolean hasWorked) throws IOException {
        try {
            AwsCredentials renewed =
                    hold(retries.run(source::fetch, failure -> hasWorked || failure instanceof TransientFailure));
            recordForcedRenewal(null);
            return renewed;
        } catch (IOException failure) {
            // An interrupt concerns only this transfer, so the next one makes its own attempts.
            if (!Thread.currentThread().isInterrupted()) {
                recordForcedRenewal(failure);
            }
            throw failure;
        }
    }

    private void recordForcedRenewal(@Nullable IOException failure) {
        forcedFailure = failure;
        forcedRenewals.incrementAndGet();
    }

    private AwsCredentials hold(Issued issued) {
        Duration delay =
                issued.renewAfter().compareTo(EARLY_INTERVAL_MIN) < 0 ? EARLY_INTERVAL_MIN : issued.renewAfter();
        held = new Held(issued.credentials(), nanoClock.getAsLong() + delay.toNanos());
        return issued.credentials();
    }
}
