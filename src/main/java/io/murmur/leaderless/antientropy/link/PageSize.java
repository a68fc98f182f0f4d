package io.murmur.leaderless.antientropy.link;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.Now;

/// Chooses the size of the pages that this node requests from one linked cluster. Mutable.
///
/// All messages of a link share one queue. Pages shrink while they wait in it, so that a backlog on a slow link delays
/// new writes, `WAIT` and purges by only about a second. Like TCP, this class times one request at a time.
final class PageSize {

    /// With smaller pages, the clocks in each request and reply would take a large share of the link.
    private static final int BYTES_MIN = 8 * 1024;

    private static final int FIRST_BYTES = 32 * 1024;

    /// Pages grow if a reply takes less than this longer than the fastest one.
    private static final long SHORT_WAIT_NANOS = 300_000_000;

    /// Pages shrink if a reply takes more than this longer than the fastest one.
    private static final long LONG_WAIT_NANOS = 1_000_000_000;

    private final int bytesMax;
    private int bytes;
    /// Until the first reply, this is longer than the round trip of any usual network.
    private long fastestNanos = LONG_WAIT_NANOS;

    private boolean isTiming;
    private long timedRequest;
    private long sentNanos;

    PageSize(int bytesMax) {
        this.bytesMax = bytesMax;
        this.bytes = Math.min(FIRST_BYTES, bytesMax);
    }

    /// Returns the size of the page for a request that is being sent.
    int onRequest(long correlation, Now now) {
        if (isTiming && now.nanos() - sentNanos > fastestNanos + LONG_WAIT_NANOS) {
            shrink();
        }
        if (!isTiming) {
            isTiming = true;
            timedRequest = correlation;
            sentNanos = now.nanos();
        }
        return bytes;
    }

    void onReply(SyncReply.MissingSent page, Now now) {
        if (!isTiming || page.correlation() != timedRequest) {
            return;
        }
        isTiming = false;
        long nanos = now.nanos() - sentNanos;
        fastestNanos = Math.min(fastestNanos, nanos);
        if (nanos > fastestNanos + LONG_WAIT_NANOS) {
            shrink();
        } else if (nanos < fastestNanos + SHORT_WAIT_NANOS && wasFull(page)) {
            bytes = Math.min(bytesMax, 2 * bytes);
        }
    }

    /// A quick reply with little data says nothing about the bandwidth. A page ends early at an object that does not
    /// fit, or after a number of events.
    private boolean wasFull(SyncReply.MissingSent page) {
        return 2 * page.objectBytes() >= bytes || page.replicas().stream().anyMatch(looked -> !looked.complete());
    }

    private void shrink() {
        isTiming = false;
        bytes = Math.max(Math.min(BYTES_MIN, bytesMax), bytes / 2);
    }
}
