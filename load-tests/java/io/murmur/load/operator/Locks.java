package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/// An application whose clients compete for one lock, and write their fencing token to a fenced key. Some clients
/// pause until their lock has expired.
///
/// No token may be issued twice. A token must exceed all tokens that clients had before it was requested. No write
/// may be accepted after a write with a higher token. A former holder must not release the lock of a later one.
final class Locks implements Application {

    private static final String LEASE_MILLIS = "150";
    private static final int PAUSE_MILLIS = 700;
    private static final int TURNS_PER_PAUSE = 4;

    private final Kind kind;
    private final AtomicLong owners = new AtomicLong();
    private final NavigableSet<Long> issued = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private volatile boolean isOpen;
    private long highestWritten;
    private boolean isFenceLost;
    private boolean isCounterLost;
    private long tokens;
    private long accepted;
    private long refused;

    Locks(Kind kind) {
        this.kind = kind;
    }

    @Override
    public String name() {
        return "the lock in " + kind.namespace();
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (isOpen) {
            lockAndWrite(caller, random.nextInt(TURNS_PER_PAUSE) == 0 ? PAUSE_MILLIS : 0);
        }
    }

    @Override
    public void check(Caller caller) throws IOException {
        settle();
        lockAndWrite(caller, 0);
        isOpen = true;
    }

    private void lockAndWrite(Caller caller, int pauseMillis) throws IOException {
        long earlier = highestIssued();
        long owner = owners.incrementAndGet();
        String token = caller.call("KV.LOCK", kind.key("lock"), "owner-" + owner, LEASE_MILLIS);
        if (token == null) {
            return;
        }
        judgeToken(Long.parseLong(token), earlier);
        Pause.millis(pauseMillis);
        long written = highestWritten();
        try {
            // The old value reveals the order of concurrent writes.
            String old = caller.call("KV.FENCE", token, "SET", kind.key("fenced"), token, "GET");
            judgeWrite(Long.parseLong(token), Math.max(written, old == null ? 0 : Long.parseLong(old)));
        } catch (RespClient.RefusedException error) {
            if (!error.code().equals("FENCED")) {
                throw error;
            }
            countRefusal();
        }
        long later = highestIssued();
        String released = owner % 2 == 0
                ? caller.call("KV.UNLOCK", kind.key("lock"), token)
                : caller.call("DELEX", kind.key("lock"), "IFEQ", token + ":owner-" + owner);
        if ("1".equals(released)) {
            judgeRelease(Long.parseLong(token), later);
        }
    }

    private synchronized long highestIssued() {
        return issued.isEmpty() ? 0 : issued.getLast();
    }

    private synchronized long highestWritten() {
        return highestWritten;
    }

    private synchronized void countRefusal() {
        refused++;
    }

    /// @param earlier the highest token that a client had before this one was requested
    synchronized void judgeToken(long token, long earlier) {
        if (isCounterLost) {
            return;
        }
        tokens++;
        if (!issued.add(token)) {
            violate("the token " + token + " was issued twice");
        } else if (token < earlier) {
            violate("the token " + token + " was issued after " + earlier);
        }
    }

    /// @param earlier the highest token of a write that is known to precede this one
    synchronized void judgeWrite(long token, long earlier) {
        if (isFenceLost) {
            return;
        }
        accepted++;
        highestWritten = Math.max(highestWritten, token);
        if (token < earlier) {
            violate("a write with the token " + token + " was accepted after one with " + earlier);
        }
    }

    /// @param later the highest token that a client had before the release was sent
    synchronized void judgeRelease(long token, long later) {
        if (!isFenceLost && token < later) {
            violate("the holder of " + token + " has released the lock after " + later + " was issued");
        }
    }

    private void violate(String message) {
        violations.add(message + ", at " + OperatorDrill.timeOfDay());
    }

    /// Records a data loss. Tokens must keep growing afterwards, unless a fast clock has pushed them beyond the
    /// true time in microseconds.
    @Override
    public synchronized void acceptLoss() {
        isFenceLost = true;
        isCounterLost |= highestIssued() > System.currentTimeMillis() * 1_000;
    }

    /// Forgets the state that an accepted data loss has invalidated.
    synchronized void settle() {
        if (isCounterLost) {
            issued.clear();
        }
        if (isFenceLost) {
            highestWritten = 0;
        }
        isCounterLost = false;
        isFenceLost = false;
    }

    @Override
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public synchronized String summary() {
        return tokens + " tokens and " + accepted + " fenced writes judged, " + refused + " stale writes refused";
    }
}
