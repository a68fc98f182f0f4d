package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A distributed lock with a fencing token. The client renews its lease until the lock is closed. Thread-safe, and
/// not reentrant.
///
/// A holder can lose the lock without noticing in time, for example during a long pause of its process. So access the
/// protected keys only through [#fenced], and pass [#fencingToken] to other systems.
public final class Lock implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Lock.class.getName());
    private static final Duration LEASE_MIN = Duration.ofMillis(100);
    private static final int SLOW_REPLIES_MAX = 3;
    private static final int RENEWALS_PER_LEASE = 3;

    private final Caller caller;
    private final String key;
    private final long token;
    private final Duration lease;
    private final Set<Lock> openLocks;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final CompletableFuture<Reply> lost = new CompletableFuture<>();
    /// The time at which the lease expires. It is measured from before the last successful request was sent, so it
    /// is never later than the expiry on the node.
    private volatile long expiresNanos;

    private Lock(Caller caller, String key, long token, Duration lease, Set<Lock> openLocks) {
        this.caller = caller;
        this.key = key;
        this.token = token;
        this.lease = lease;
        this.openLocks = openLocks;
    }

    /// Acquires a lock. Returns null if the lock does not become free within `waitNanos`.
    ///
    /// @param openLocks the client's open locks, which include the new lock until it is closed
    static @Nullable Lock acquire(Caller caller, String key, Duration lease, long waitNanos, Set<Lock> openLocks) {
        if (lease.compareTo(LEASE_MIN) < 0) {
            throw new IllegalArgumentException("the lease of a lock must be at least 100 ms, not " + lease);
        }
        Command command = Command.of("KV.LOCK", key, UUID.randomUUID().toString(), lease.toMillis());
        long deadlineNanos = System.nanoTime() + waitNanos;
        int round = 0;
        int slowReplies = 0;
        while (true) {
            long sentNanos = System.nanoTime();
            Reply reply = caller.call(command, caller.timeoutNanos());
            // A null reply means that another holder has the lock.
            if (reply.isNull()) {
                if (!Caller.backOff(2 + round++, deadlineNanos)) {
                    return null;
                }
            } else if (System.nanoTime() - sentNanos < lease.toNanos() / 2) {
                return new Lock(caller, key, reply.asLong(), lease, openLocks).startRenewing(sentNanos);
            } else if (++slowReplies == SLOW_REPLIES_MAX) {
                // A slow reply leaves too little of the lease. The loop resent the command to renew it, without
                // success.
                throw new OutcomeUnknownException(
                        "KV.LOCK", "each reply took more than half of the lease of " + lease, "", null);
            }
        }
    }

    private Lock startRenewing(long sentNanos) {
        openLocks.add(this);
        onLeaseGranted(sentNanos);
        // The client may have been closed before this lock was registered, and then it has not abandoned the lock.
        if (caller.loop().isClosed()) {
            abandon();
        }
        return this;
    }

    /// Extends the local lease after a successful request, and schedules the next renewal.
    private void onLeaseGranted(long sentNanos) {
        expiresNanos = sentNanos + lease.toNanos();
        caller.loop().schedule(this::renew, sentNanos + lease.toNanos() / RENEWALS_PER_LEASE - System.nanoTime());
    }

    private void renew() {
        if (isClosed.get()) {
            return;
        }
        long sentNanos = System.nanoTime();
        caller.send(Request.of(Command.of("KV.RENEW", key, token, lease.toMillis())), expiresNanos, outcome -> {
            if (outcome.kind() == Outcome.Kind.ANSWERED && outcome.reply().asLong() == 1) {
                onLeaseGranted(sentNanos);
            } else if (!isClosed.get()) {
                // The lock is lost. Move its expiry into the past, so that `isHeld` returns false.
                expiresNanos = sentNanos;
                openLocks.remove(this);
                caller.runCallback(() -> lost.complete(Reply.NULL));
            }
        });
    }

    /// Returns a number that is higher than the token of every earlier holder.
    public long fencingToken() {
        return token;
    }

    /// Returns whether the lock is open and its lease has not expired, as far as this process knows.
    public boolean isHeld() {
        return !isClosed.get() && System.nanoTime() - expiresNanos < 0;
    }

    /// Returns a future that completes if the lock is lost before it is closed. That happens if the lock is deleted
    /// or cannot be renewed in time.
    public CompletableFuture<Void> lost() {
        return lost.thenAccept(reply -> {});
    }

    /// Returns commands that carry this lock's fencing token. They fail with the code `FENCED` once a later holder
    /// has sent a fenced command for the same key.
    public Commands fenced() {
        return words -> caller.call(Command.of(words).requireStateless().fenced(token), caller.timeoutNanos());
    }

    /// Releases the lock. If the cluster cannot be reached, the lock stays taken until its lease ends.
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        openLocks.remove(this);
        // This avoids the interruptible call, because an interrupt must not prevent the release of the lock.
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        long timeoutNanos = Math.min(caller.timeoutNanos(), lease.toNanos());
        caller.send(
                Request.of(Command.of("KV.UNLOCK", key, token)), System.nanoTime() + timeoutNanos, outcome::complete);
        if (outcome.join().kind() != Outcome.Kind.ANSWERED) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A lock stays taken until its lease ends: {0}",
                    outcome.join().reason());
        }
    }

    /// Marks the lock as lost because the client is closing. It does not release the lock, because the holder may
    /// still be working.
    void abandon() {
        if (!isClosed.getAndSet(true)) {
            lost.complete(Reply.NULL);
        }
    }
}
