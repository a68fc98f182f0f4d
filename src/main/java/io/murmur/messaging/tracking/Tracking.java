package io.murmur.messaging.tracking;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements `CLIENT TRACKING` on one node. Thread-safe, and no method blocks.
///
/// The node has two roles:
///
/// - As a *source*, it sends the changes of its replicas to the nodes that probe it ([Feeds]). A *probe* is a
///   periodic request for those changes.
/// - While it has tracking clients, it probes all other members, and matches all changes against the keys that its
///   clients have read.
///
/// To *reset* the clients is to make them drop their whole caches. The node does this when a member's numbered
/// messages have a gap, and once a second while a member does not reply.
public final class Tracking {

    private static final Logger LOG = LoggerFactory.getLogger(Tracking.class);

    static final int TICK_MILLIS = 100;
    private static final int TICKS_PER_PROBE = 2;

    /// The bound on staleness. A change that is older than this has either arrived, or the clients were reset after
    /// it.
    static final int STALE_MILLIS_MAX = 1_000;

    /// The maximum time that the first client waits for the other members to reply.
    private static final int START_MILLIS = 500;

    /// The time for which probing continues after [#prepare], even without a client.
    private static final int LINGER_MILLIS = 5_000;

    /// The services that tracking needs from its node. Called on any thread, under the lock of [Tracking].
    public interface Host {
        /// Sends a message, which may be lost.
        void send(NodeId to, byte[] message);

        /// Returns whether all members understand tracking messages.
        boolean isSupportedByAll();

        /// Returns the current time, including the wall clock by which keys expire.
        Now now();

        /// Runs a task later, on a thread that commands cannot keep busy.
        void schedule(Runnable task, long delayMillis);
    }

    /// The sizes of the tables, and the number of resets because changes may have been missed.
    public record Figures(int clients, int keys, long items, int prefixes, long resets) {}

    private final long bytesMax;
    private final Host host;
    private final Safeguards safeguards;
    private final Feeds feeds;
    private final Coverage coverage = new Coverage();
    private final Set<Reader> readers = new LinkedHashSet<>();
    private final TrackingTable trackedKeys = new TrackingTable();
    private final PrefixTable prefixes = new PrefixTable();
    private final Reminders reminders = new Reminders();
    private final Expiries expiries;
    private final AtomicLong waitingBytes = new AtomicLong();

    /// Whether this node probes or has a feed. The timer runs only while this is true.
    private volatile boolean isActive;

    /// The future that completes when clients may begin to track. Null while this node does not probe.
    private @Nullable CompletableFuture<Boolean> ready;

    private long startNanos;
    private long lingerUntilNanos;

    /// The time of the last reset. No client caches anything from before it.
    private long resetNanos;

    private long resets;
    private long ticks;
    private long lastReaderId;

    /// @param bytesMax the memory limit for the keys that clients have read
    /// @param boot a random number that identifies this process
    public Tracking(long bytesMax, long boot, Host host, Safeguards safeguards) {
        this.bytesMax = bytesMax;
        this.host = host;
        this.safeguards = safeguards;
        this.feeds = new Feeds(boot, host);
        this.expiries = new Expiries(bytesMax / 2);
        this.lastReaderId = boot;
    }

    public synchronized Figures figures() {
        return new Figures(readers.size(), trackedKeys.keyCount(), trackedKeys.pairCount(), prefixes.size(), resets);
    }

    /// Returns whether changes must be reported, because some node has tracking clients. Takes no lock.
    boolean isActive() {
        return isActive;
    }

    boolean isSupportedByAll() {
        return host.isSupportedByAll();
    }

    long wallMillis() {
        return host.now().wallMillis();
    }

    /// Sets the other members of the cluster, and resets the clients. Called at startup and for each epoch.
    public synchronized void updateMembers(List<NodeId> others) {
        coverage.updateMembers(others);
        resetAfterPossibleLoss();
    }

    // Changes.

    /// Reports that a replica of this node has changed a key. Must be called after reads can see the change, and
    /// before it is acknowledged.
    ///
    /// @param writer the id of the connection or operation that caused the change, for `NOLOOP`; 0 if unknown
    public void changed(Key key, long writer) {
        if (isActive && key.database() < Key.DATABASES) {
            announce(Value.ofOwned(key.name()), writer);
        }
    }

    private synchronized void announce(Value name, long writer) {
        feeds.sendToAll(number -> new TrackingMessage.Changed(number, name, writer));
        invalidate(name, writer);
    }

    /// Schedules an invalidation for a key that a client of this node has read. The key expires at `wallMillis`
    /// without any replica storing a change.
    synchronized void scheduleExpiry(Key key, long wallMillis) {
        if (isActive) {
            expiries.add(Value.ofOwned(key.name()), wallMillis);
            announceExpired(wallMillis());
        }
    }

    private void announceExpired(long wallMillis) {
        expiries.removeDue(wallMillis, name -> announce(name, 0));
    }

    /// Reports that a client of this node has flushed a database.
    public synchronized void onFlushed() {
        feeds.sendToAll(TrackingMessage.Flushed::new);
        reset();
    }

    /// Handles a message that another node has passed to [Host#send].
    public synchronized void receive(NodeId from, byte[] bytes) {
        TrackingMessage message;
        try {
            message = TrackingMessage.decode(bytes);
        } catch (MalformedBytes malformed) {
            // Dropping the message is safe, because the next message reveals the gap.
            LOG.warn("Dropped an invalidation from node {}: {}", from, malformed.getMessage());
            return;
        }
        Now now = host.now();
        if (message instanceof TrackingMessage.Numbered numbered
                && coverage.recordAndDetectGap(from, numbered, now)
                && safeguards.has(Safeguard.RESET_AFTER_GAP)) {
            resetAfterPossibleLoss();
        }
        switch (message) {
            case TrackingMessage.Probe probe -> {
                activate();
                feeds.answer(from, probe, now);
            }
            case TrackingMessage.Answer _ -> completeStartIfReady(now);
            case TrackingMessage.Changed changed -> invalidate(changed.name(), changed.writer());
            case TrackingMessage.Flushed _ -> reset();
        }
    }

    private void invalidate(Value name, long writer) {
        invalidateReaders(name, writer);
        prefixes.forEachReaderOf(name, reader -> {
            if (!reader.skipsWriter(writer)) {
                reader.invalidate(name);
            }
        });
    }

    private void invalidateReaders(Value name, long writer) {
        for (Reader reader : trackedKeys.remove(name)) {
            if (reader.skipsWriter(writer)) {
                // The reader got no invalidation, so it must be notified of the next change.
                trackedKeys.endRead(trackedKeys.beginRead(name), reader);
            } else {
                invalidateAndRemind(reader, name);
            }
        }
    }

    /// Invalidates a key that the reader has read and that is not tracked for it any more. Schedules a reminder if
    /// the reader needs one.
    private void invalidateAndRemind(Reader reader, Value name) {
        reader.invalidate(name);
        if (reader.needsReminders() && safeguards.has(Safeguard.REPEAT_INVALIDATION)) {
            reminders.add(reader, name, host.now());
        }
    }

    private void resetAfterPossibleLoss() {
        resets += readers.isEmpty() ? 0 : 1;
        reset();
    }

    /// Invalidates everything for all clients. Also invalidates each tracked key by name, because some libraries
    /// ignore the message for all keys.
    private void reset() {
        resetNanos = host.now().nanos();
        readers.forEach(reader -> reader.invalidate(null));
        while (trackedKeys.keyCount() > 0) {
            invalidateReaders(trackedKeys.oldest(), 0);
        }
    }

    // Clients.

    /// Creates the invalidation queue of a connection.
    ///
    /// @param wake asks the connection to write from the queue. May be called from any thread, and must not block
    public Invalidations invalidations(Runnable wake) {
        return new Invalidations(waitingBytes, bytesMax, wake);
    }

    /// Asks the other members for their changes. The result completes when they have replied, or after half a
    /// second. A client that starts before their replies is reset when these arrive.
    public synchronized CompletionStage<?> prepare() {
        Now now = host.now();
        lingerUntilNanos = now.nanosAfterMillis(LINGER_MILLIS);
        CompletableFuture<Boolean> existing = ready;
        if (existing == null) {
            existing = new CompletableFuture<>();
            ready = existing;
            startNanos = now.nanos();
            resetNanos = now.nanos();
            activate();
            probe(now);
            completeStartIfReady(now);
        }
        return existing;
    }

    private void completeStartIfReady(Now now) {
        CompletableFuture<Boolean> existing = ready;
        if (existing != null
                && !existing.isDone()
                && (coverage.isCompleteUpTo(startNanos) || startNanos - now.nanosAfterMillis(-START_MILLIS) <= 0)) {
            // Complete the future on another thread, so that no client code runs under this lock.
            host.schedule(() -> existing.complete(true), 0);
        }
    }

    /// Starts tracking for a connection, or changes its options.
    ///
    /// @param existing the connection's reader, or null if it does not track yet
    public synchronized Reader start(@Nullable Reader existing, TrackingOptions options, Reader.Outlet outlet) {
        prepare();
        Reader reader = existing == null ? new Reader(this, ++lastReaderId, options) : existing;
        prefixes.remove(reader);
        reader.configure(options, outlet);
        prefixes.add(reader);
        readers.add(reader);
        return reader;
    }

    /// Stops tracking for a reader. Its keys stay in the table until they change or are evicted, or until no client
    /// is left.
    synchronized void stop(Reader reader) {
        prefixes.remove(reader);
        reader.configure(reader.options(), null);
        if (readers.remove(reader) && readers.isEmpty()) {
            reset();
            reminders.clear();
        }
    }

    synchronized List<TrackedKey> beginRead(List<Value> names) {
        List<TrackedKey> startedReads = new ArrayList<>(names.size());
        for (Value name : names) {
            startedReads.add(trackedKeys.beginRead(name));
            evict();
        }
        return startedReads;
    }

    synchronized void endRead(Reader reader, List<TrackedKey> startedReads) {
        for (TrackedKey trackedKey : startedReads) {
            if (!trackedKey.isRemoved) {
                trackedKeys.endRead(trackedKey, reader.isBroadcast() || reader.hasStopped() ? null : reader);
            } else if (safeguards.has(Safeguard.INVALIDATE_AFTER_REPLY)) {
                // The key changed while the read was in progress, so the reply may already be stale.
                invalidateAndRemind(reader, trackedKey.name);
            }
        }
        evict();
    }

    private void evict() {
        while (trackedKeys.bytes() > bytesMax) {
            invalidateReaders(trackedKeys.oldest(), 0);
        }
    }

    // Time.

    private void activate() {
        if (!isActive) {
            isActive = true;
            host.schedule(this::tick, TICK_MILLIS);
        }
    }

    private synchronized void tick() {
        Now now = host.now();
        feeds.removeExpired(now);
        reminders.sendDue(now);
        if (readers.isEmpty() && now.hasReached(lingerUntilNanos) && ready != null && ready.isDone()) {
            ready = null;
        }
        isActive = ready != null || !feeds.isEmpty();
        if (isActive) {
            host.schedule(this::tick, TICK_MILLIS);
        }
        // If the timer stops now, announce all remaining expiries early, because no later tick would.
        announceExpired(isActive ? now.wallMillis() : Long.MAX_VALUE);
        if (ready != null) {
            completeStartIfReady(now);
            long staleNanos = now.nanosAfterMillis(-STALE_MILLIS_MAX);
            // Reset unless the clients were reset within the staleness bound, or all older changes are known to have
            // arrived.
            if (resetNanos - staleNanos <= 0
                    && !coverage.isCompleteUpTo(staleNanos)
                    && safeguards.has(Safeguard.RESET_WHILE_SILENT)) {
                resetAfterPossibleLoss();
            }
            if (++ticks % TICKS_PER_PROBE == 0) {
                probe(now);
            }
        }
    }

    /// Probes all other members. Sends nothing while a member has an older release, so the clients are then reset
    /// once a second.
    private void probe(Now now) {
        if (host.isSupportedByAll()) {
            byte[] probe = new TrackingMessage.Probe(now.nanos()).encode();
            coverage.nodes().forEach(node -> host.send(node, probe));
        }
    }
}
