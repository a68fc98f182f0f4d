package io.murmur.consensus.group.local;

import org.jspecify.annotations.Nullable;

/// Proves how old this node's replica of one group is at most, for reads with a bound.
///
/// A *proof* is a barrier that has got its reply. The reply's index includes every write that was acknowledged before
/// the barrier was sent. A replica that has applied this index is therefore no older than the time since then. Both
/// ends of that time are read from the monotonic clock of this node.
final class Freshness {
    /// After a read, proofs are renewed for this multiple of its bound. The limit caps the messages per read.
    private static final int RENEWED_BOUNDS = 10;

    /// The longest time from a failed barrier to the next one, however large the bound is.
    private static final long RETRY_NANOS_MAX = 1_000_000_000;

    private record Proof(long sentNanos, long index) {}

    private @Nullable Proof newest;

    /// The proof before `newest`. It serves until the replica has applied the index of `newest`.
    private @Nullable Proof previous;

    /// The smallest bound of the recent reads.
    private long boundNanos;

    /// The time until which proofs are renewed for that bound.
    private long wantedUntilNanos;

    private long lastRenewalNanos;
    private boolean isRenewing;
    private boolean hasFailed;

    Freshness(long boundNanos, long nowNanos) {
        this.boundNanos = boundNanos;
        this.wantedUntilNanos = nowNanos;
        this.lastRenewalNanos = nowNanos - boundNanos;
    }

    /// Records that a read has this bound.
    void onRead(long readBoundNanos, long nowNanos) {
        if (readBoundNanos <= boundNanos || !isWanted(nowNanos)) {
            boundNanos = readBoundNanos;
            wantedUntilNanos = nowNanos + RENEWED_BOUNDS * readBoundNanos;
        }
    }

    /// Returns the index that a replica must have applied to be within a bound, or [ReadSession#UNKNOWN] if no proof
    /// is recent enough.
    long requiredIndex(long readBoundNanos, long nowNanos) {
        return Math.min(indexOf(previous, readBoundNanos, nowNanos), indexOf(newest, readBoundNanos, nowNanos));
    }

    private static long indexOf(@Nullable Proof proof, long readBoundNanos, long nowNanos) {
        return proof != null && nowNanos - proof.sentNanos() <= readBoundNanos ? proof.index() : ReadSession.UNKNOWN;
    }

    /// Returns whether a recent read has had a bound.
    boolean isWanted(long nowNanos) {
        return wantedUntilNanos - nowNanos > 0;
    }

    /// Returns whether a barrier has to be sent now. If so, the caller must send it, and later call [#endRenewal].
    boolean beginRenewal(long nowNanos) {
        long intervalNanos = hasFailed ? Math.min(boundNanos / 2, RETRY_NANOS_MAX) : boundNanos / 2;
        boolean isDue = !isRenewing && isWanted(nowNanos) && nowNanos - lastRenewalNanos >= intervalNanos;
        if (isDue) {
            isRenewing = true;
            lastRenewalNanos = nowNanos;
        }
        return isDue;
    }

    /// Records the end of the barrier.
    ///
    /// @param index the index in its reply, or [ReadSession#UNKNOWN] if it has failed
    void endRenewal(long index) {
        isRenewing = false;
        hasFailed = index == ReadSession.UNKNOWN;
        if (!hasFailed) {
            previous = newest;
            newest = new Proof(lastRenewalNanos, index);
        }
    }
}
