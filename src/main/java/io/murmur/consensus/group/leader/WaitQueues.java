package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keys.AwaitCommand;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The leader's side of blocking commands such as `BLPOP`: keeps a queue of waiting clients for each key, in the
/// order of their arrival. A Raft leader has one instance for each term, and a Paxos proposer has one too. Not
/// thread-safe.
///
/// When a key changes, this class executes the commands in its queue as a dry run, and wakes the clients whose
/// commands would succeed. One new element therefore wakes one client, even if a thousand are waiting. The callers of
/// the woken clients then resend their commands.
///
/// This class affects only how soon a client is served. If a wake-up is lost, [BlockedCalls] retries the command
/// anyway.
public final class WaitQueues {
    /// The time within which a woken client is expected to retry. After that the client may be gone, and all other
    /// clients of the key whose commands could succeed are woken.
    private static final int RETRY_TIMEOUT_MILLIS = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Identifies a waiting client across its attempts.
    private record WaiterId(NodeId node, long id) {}

    /// A waiting client.
    ///
    /// @param number orders clients that have the same times
    /// @param sinceNanos the time at which the client started to wait
    /// @param untilNanos the time by which the command has either timed out or been retried, so that this record
    ///     can be dropped
    private record Waiting(
            WaiterId waiterId, long number, long sinceNanos, long untilNanos, Blocked blocked, Client client) {}

    /// The clients that were woken for a key and have not retried yet. Until they have, or until `untilNanos`, no
    /// other client is woken for that key.
    private record Offer(Key key, Set<WaiterId> pending, long untilNanos) {}

    private final Engine engine;
    private final LookupTable<WaiterId, Waiting> byWaiterId = new LookupTable<>();
    private final TreeSet<Waiting> byExpiry =
            new TreeSet<>(Comparator.comparingLong(Waiting::untilNanos).thenComparingLong(Waiting::number));
    private final LookupTable<Key, TreeSet<Waiting>> queues = new LookupTable<>();
    /// The keys with waiting clients that have changed since the last call of [#wake].
    private final TreeSet<Key> changed = new TreeSet<>();

    private final Map<Key, Offer> offered = new TreeMap<>();
    private final LookupTable<WaiterId, Offer> woken = new LookupTable<>();

    private long lastNumber;

    public WaitQueues(Engine engine) {
        this.engine = engine;
    }

    /// Returns the record of a queued client's wait if its retry would overtake clients that are being woken for one
    /// of its keys. The client must then keep waiting. Otherwise returns null.
    @Nullable
    Blocked behindOthers(NodeId node, GroupMessage.Waiter waiter) {
        Waiting waiting = byWaiterId.get(new WaiterId(node, waiter.id()));
        return waiting != null
                        && waiting.blocked().keys().stream()
                                .anyMatch(key -> changed.contains(key) || offered.containsKey(key))
                ? waiting.blocked()
                : null;
    }

    /// Records the outcome of an attempt: queues the client if the command blocked, and removes it otherwise.
    ///
    /// @param blocked the keys and the timeout for which the command waits, or null if it did not block
    public void attempted(NodeId node, GroupMessage.Waiter waiter, @Nullable Blocked blocked, Client client, Now now) {
        WaiterId waiterId = new WaiterId(node, waiter.id());
        Offer offer = woken.remove(waiterId);
        if (offer != null && offer.pending().remove(waiterId) && offer.pending().isEmpty()) {
            offered.remove(offer.key());
            // All woken clients have retried, so check whether the key can serve further clients.
            note(offer.key());
        }
        Waiting before = byWaiterId.get(waiterId);
        if (before != null) {
            remove(before);
        }
        if (blocked != null) {
            long leftMillis =
                    blocked.timeoutMillis() == 0 ? Long.MAX_VALUE : blocked.timeoutMillis() - waiter.waitedMillis();
            // Keep the original start time, so that a retry does not lose its place in the queue.
            long sinceNanos =
                    before != null ? before.sinceNanos() : now.nanos() - waiter.waitedMillis() * NANOS_PER_MILLI;
            add(new Waiting(
                    waiterId,
                    ++lastNumber,
                    sinceNanos,
                    now.nanosAfterMillis(Math.clamp(leftMillis, 0, 2 * BlockedCalls.RETRY_MILLIS_MAX)),
                    blocked,
                    client));
        }
    }

    private void add(Waiting waiting) {
        byWaiterId.put(waiting.waiterId(), waiting);
        byExpiry.add(waiting);
        for (Key key : waiting.blocked().keys()) {
            TreeSet<Waiting> queue = queues.get(key);
            if (queue == null) {
                queue = new TreeSet<>(
                        Comparator.comparingLong(Waiting::sinceNanos).thenComparingLong(Waiting::number));
                queues.put(key, queue);
            }
            queue.add(waiting);
        }
    }

    private void remove(Waiting waiting) {
        byWaiterId.remove(waiting.waiterId());
        byExpiry.remove(waiting);
        for (Key key : waiting.blocked().keys()) {
            TreeSet<Waiting> queue = queues.get(key);
            if (queue != null && queue.remove(waiting) && queue.isEmpty()) {
                queues.remove(key);
            }
        }
    }

    /// Records that a key has changed.
    public void note(Key key) {
        if (queues.contains(key) && !offered.containsKey(key)) {
            changed.add(key);
        }
    }

    public boolean needsTicks() {
        return !offered.isEmpty();
    }

    /// Wakes the clients whose commands would succeed now, and drops the clients whose time has passed.
    ///
    /// @param dryRuns opens a workspace for dry runs on a key. Its changes are discarded
    public void wake(Function<Key, Workspace> dryRuns, Now now, BiConsumer<NodeId, Message> sender) {
        while (!byExpiry.isEmpty() && now.hasReached(byExpiry.first().untilNanos())) {
            remove(byExpiry.first());
        }
        for (Key key = changed.pollFirst(); key != null; key = changed.pollFirst()) {
            // The dry runs share one workspace, so each client sees what the clients before it have consumed.
            Workspace shared = dryRuns.apply(key);
            wake(key, () -> shared, now, sender);
        }
        if (!offered.isEmpty()) {
            for (Offer late : offered.values().stream()
                    .filter(waiting -> now.hasReached(waiting.untilNanos()))
                    .toList()) {
                offered.remove(late.key());
                late.pending().forEach(woken::remove);
                // The woken clients may be gone. Separate workspaces wake every client that could succeed on its own.
                wake(late.key(), () -> dryRuns.apply(late.key()), now, sender);
            }
        }
    }

    private void wake(Key key, Supplier<Workspace> dryRuns, Now now, BiConsumer<NodeId, Message> sender) {
        TreeSet<Waiting> queue = queues.get(key);
        if (queue == null) {
            return;
        }
        List<Waiting> served = dryRun(key, queue, dryRuns);
        awaitRetries(key, served, now);
        served.forEach(waiting -> wake(waiting, sender));
    }

    /// Executes the commands of a key's queue as a dry run, and returns the clients whose commands do not block.
    private List<Waiting> dryRun(Key key, Set<Waiting> queue, Supplier<Workspace> dryRuns) {
        List<Waiting> served = new ArrayList<>();
        try {
            for (Waiting waiting : queue) {
                Workspace keys = dryRuns.get();
                // Add the client before its command runs, so that it is also woken if the command throws.
                served.add(waiting);
                engine.run(waiting.blocked().again(), keys, waiting.client());
                boolean blocks = keys.takeBlocked() != null;
                if (blocks) {
                    served.removeLast();
                }
                if (blocks && !keys.has(key)) {
                    // The key is used up, so the remaining clients would block too.
                    break;
                }
            }
        } catch (Aborted | CommandDefect _) {
            // Wake the client whose command failed, so that it gets the error. The clients after it are checked again
            // later.
        }
        return served;
    }

    /// Reserves a key for the clients that are being woken, until they have retried.
    private void awaitRetries(Key key, List<Waiting> served, Now now) {
        // Do not wait for a transaction's coordinator to retry. Its command consumes nothing, and another group may
        // have served it.
        List<WaiterId> consumers = served.stream()
                .filter(waiting -> !waiting.blocked().again().is(0, AwaitCommand.NAME))
                .map(Waiting::waiterId)
                .toList();
        if (!consumers.isEmpty()) {
            Offer offer = new Offer(key, new LinkedHashSet<>(consumers), now.nanosAfterMillis(RETRY_TIMEOUT_MILLIS));
            offered.put(key, offer);
            offer.pending().forEach(waiterId -> woken.put(waiterId, offer));
        }
    }

    private void wake(Waiting waiting, BiConsumer<NodeId, Message> sender) {
        remove(waiting);
        sender.accept(
                waiting.waiterId().node(),
                new GroupMessage.Woken(waiting.waiterId().id()));
    }

    /// Wakes all clients when the term ends, so that they retry at the next leader.
    void wakeAll(GroupStep step) {
        List.copyOf(byExpiry).forEach(waiting -> wake(waiting, step::send));
    }
}
