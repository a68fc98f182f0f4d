package io.murmur.backup.move;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The mover's connections to all members. They collect the names of changed keys, and renew the leases for the pause
/// and for slowed writes. A thread does that twice a second, so that the nodes keep only few names.
final class Members implements AutoCloseable {

    /// A node has lost names, so the run cannot be completed.
    static final class NamesLost extends RuntimeException {
        private static final long serialVersionUID = 1;

        NamesLost(String reason) {
            super(reason);
        }
    }

    private static final long POLL_MILLIS = 500;

    /// After this time without a request, a node proposes to end the pause.
    private static final long HOLD_LEASE_MILLIS = 3_000;

    /// The share of the heap for the collected names.
    private static final int HEAP_DIVISOR = 8;

    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private static final class Member {
        private final TargetSession session;
        private long ticket;
        private long page;

        Member(TargetSession session) {
            this.session = session;
        }
    }

    private final long run;
    private final List<Member> members;
    private final Pace pace;
    private final Consumer<String> out;
    private final ChangedNames names =
            new ChangedNames(TEMPORARY, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    private final AtomicLong keysRead = new AtomicLong();
    private final Thread poller = Thread.ofVirtual().unstarted(this::poll);
    private long emptyAtNanos = System.nanoTime();
    private long takenAtNanos = emptyAtNanos;

    /// The time in which the keys of the last [#takeChanged] have changed.
    private long changeMillis;

    private long announcedLimit = Pace.UNLIMITED;
    private volatile long pauseEndNanos = System.nanoTime();
    private volatile boolean mayHaveIssuedTokens;
    private volatile @Nullable Exception failure;

    /// @param out receives a line whenever writers are slowed
    Members(TargetCluster cluster, long run, Consumer<String> out) {
        this.run = run;
        this.members = cluster.sessionPerNode().stream().map(Member::new).toList();
        this.pace = new Pace(members.size());
        this.out = out;
    }

    /// Makes all members note changed keys.
    ///
    /// @param count the number of members in the epoch
    void begin(int count) throws CommandFailed, InterruptedException {
        if (members.size() != count) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "a move needs the plain Redis port of every member; set murmur.ports.single");
        }
        for (Member member : members) {
            member.ticket = Resp.number(member.session.sendOrThrow(0, "KV.MOVE", "BEGIN", run), 0);
        }
        poller.start();
    }

    private void poll() {
        try {
            while (failure == null) {
                Pause.millis(POLL_MILLIS);
                collectOrFail();
            }
        } catch (InterruptedException _) {
            // The run has ended.
        }
    }

    /// Stores a failure before it releases the lock, so that the mover does not wait for the same member again.
    private synchronized void collectOrFail() throws InterruptedException {
        try {
            collect();
        } catch (CommandFailed | RuntimeException failed) {
            failure = failed;
        }
    }

    /// Throws if a member could not be asked, or has lost names.
    void check() throws CommandFailed {
        switch (failure) {
            case null -> {}
            case CommandFailed failed -> throw failed;
            case NamesLost lost -> throw lost;
            case Exception other -> throw new IllegalStateException("the changed keys cannot be collected", other);
        }
    }

    private synchronized void collect() throws CommandFailed, InterruptedException {
        for (Member member : members) {
            for (boolean isLast = false; !isLast; ) {
                isLast = collectPage(member);
                spillIfFull();
            }
        }
    }

    private void spillIfFull() throws CommandFailed {
        int count = names.spillIfFull();
        if (count > 0) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - emptyAtNanos);
            pace.onMemoryFull(count, keysRead.get(), millis);
            onEmptied();
        }
    }

    private void onEmptied() {
        emptyAtNanos = System.nanoTime();
        keysRead.set(0);
    }

    private void announceLimit() {
        if (announcedLimit != pace.writesPerSecond()) {
            announcedLimit = pace.writesPerSecond();
            out.accept("Clients write faster than the copy. Until the switch, each node admits " + announcedLimit
                    + " writes a second.");
        }
    }

    private boolean collectPage(Member member) throws CommandFailed, InterruptedException {
        announceLimit();
        long holdMillis =
                Math.clamp(TimeUnit.NANOSECONDS.toMillis(pauseEndNanos - System.nanoTime()), 0, HOLD_LEASE_MILLIS);
        Reply reply = member.session.send(
                0, "KV.MOVE", "CHANGES", run, member.ticket, ++member.page, holdMillis, pace.writesPerSecond());
        if (!(reply instanceof Reply.Array(var fields))) {
            throw new NamesLost(reply instanceof Reply.Failure error ? error.message() : Resp.text(reply));
        }
        for (Reply name : Resp.elements(fields.getFirst())) {
            names.add(Key.ofOwned(((Reply.Bulk) name).bytes()));
        }
        if (Resp.number(fields.get(2), 0) == 1) {
            mayHaveIssuedTokens = true;
        }
        return Resp.number(fields.get(1), 0) == 1;
    }

    /// Counts a key that the mover has read from the source.
    void onRead() {
        keysRead.incrementAndGet();
    }

    /// Returns true only if the next [#takeChanged] will return this key.
    boolean hasChanged(Key key) {
        return names.contains(key);
    }

    /// Returns the keys that have changed since the last call, up to the moment of this one.
    synchronized List<ChangedNames.Chunk> takeChanged() throws CommandFailed, InterruptedException {
        check();
        collect();
        onEmptied();
        changeMillis = TimeUnit.NANOSECONDS.toMillis(emptyAtNanos - takenAtNanos);
        takenAtNanos = emptyAtNanos;
        return names.take();
    }

    /// See [Pace#onRound].
    synchronized boolean onRound(long keys, long millis) {
        return pace.onRound(keys, millis);
    }

    /// See [Pace#beginRound].
    synchronized void beginRound(long keys) {
        pace.beginRound(keys, changeMillis);
    }

    /// See [Pace#keysPerSecondMin]. Does not wait for a member.
    double keysPerSecondMin() {
        return pace.keysPerSecondMin();
    }

    /// Allows a pause from now on, for at most this time.
    synchronized void allowPause(long millis) throws CommandFailed, InterruptedException {
        check();
        pauseEndNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        collect();
    }

    boolean mayHaveIssuedTokens() {
        return mayHaveIssuedTokens;
    }

    @Override
    public void close() {
        poller.interrupt();
        synchronized (this) {
            members.forEach(member -> member.session.close());
            names.close();
        }
    }
}
