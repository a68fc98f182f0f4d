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
    private record WaitingClient(
            WaiterId waiterId, long number, long sinceNanos, long untilNanos, Blocked blocked, Client client) {}

    /// The clients that were woken for a key and have not retried yet. Until they have, or until `untilNanos`, no
    /// other client is woken for that key.
    private record Reservation(Key key, Set<WaiterId> pending, long untilNanos) {}

    private final Engine engine;
    private final LookupTable<WaiterId, WaitingClient> byWaiterId = new LookupTable<>();
    private final TreeSet<WaitingClient> byExpiry =
            new TreeSet<>(Comparator.comparingLong(WaitingClient::untilNanos).thenComparingLong(WaitingClient::number));
    private final LookupTable<Key, TreeSet<WaitingClient>> queues = new LookupTable<>();
    /// The keys with waiting clients that have changed since the last call of [#wake].
    private final TreeSet<Key> changedKeys = new TreeSet<>();

    private final Map<Key, Reservation> reservationsByKey = new TreeMap<>();
    private final LookupTable<WaiterId, Reservation> reservationsByWaiter = new LookupTable<>();

    private long lastNumber;

    public WaitQueues(Engine engine) {
        this.engine = engine;
    }

    /// Returns the record of a queued client's wait if its retry would overtake clients that are being woken for one
    /// of its keys. The client must then keep waiting. Otherwise returns null.
    @Nullable
    Blocked findIfBehindOthers(NodeId node, GroupMessage.Waiter waiter) {
        WaitingClient waiting = byWaiterId.get(new WaiterId(node, waiter.id()));
        return waiting != null
                        && waiting.blocked().keys().stream()
                                .anyMatch(key -> changedKeys.contains(key) || reservationsByKey.containsKey(key))
                ? waiting.blocked()
                : null;
    }

    /// Records the outcome of an attempt: queues the client if the command blocked, and removes it otherwise.
    ///
    /// @param blocked the keys and the timeout for which the command waits, or null if it did not block
    public void recordAttempt(
            NodeId node, GroupMessage.Waiter waiter, @Nullable Blocked blocked, Client client, Now now) {
        WaiterId waiterId = new WaiterId(node, waiter.id());
        Reservation reservation = reservationsByWaiter.remove(waiterId);
        if (reservation != null
                && reservation.pending().remove(waiterId)
                && reservation.pending().isEmpty()) {
            reservationsByKey.remove(reservation.key());
            // All woken clients have retried, so check whether the key can serve further clients.
            onKeyChanged(reservation.key());
        }
        WaitingClient previous = byWaiterId.get(waiterId);
        if (previous != null) {
            remove(previous);
        }
        if (blocked != null) {
            long remainingMillis =
                    blocked.timeoutMillis() == 0 ? Long.MAX_VALUE : blocked.timeoutMillis() - waiter.waitedMillis();
            // Keep the original start time, so that a retry does not lose its place in the queue.
            long sinceNanos =
                    previous != null ? previous.sinceNanos() : now.nanos() - waiter.waitedMillis() * NANOS_PER_MILLI;
            add(new WaitingClient(
                    waiterId,
                    ++lastNumber,
                    sinceNanos,
                    now.nanosAfterMillis(Math.clamp(remainingMillis, 0, 2 * BlockedCalls.RETRY_MILLIS_MAX)),
                    blocked,
                    client));
        }
    }

    private void add(WaitingClient waiting) {
        byWaiterId.put(waiting.waiterId(), waiting);
        byExpiry.add(waiting);
        for (Key key : waiting.blocked().keys()) {
            TreeSet<WaitingClient> queue = queues.get(key);
            if (queue == null) {
                queue = new TreeSet<>(
                        Comparator.comparingLong(WaitingClient::sinceNanos).thenComparingLong(WaitingClient::number));
                queues.put(key, queue);
            }
            queue.add(waiting);
        }
    }

    private void remove(WaitingClient waiting) {
        byWaiterId.remove(waiting.waiterId());
        byExpiry.remove(waiting);
        for (Key key : waiting.blocked().keys()) {
            TreeSet<WaitingClient> queue = queues.get(key);
            if (queue != null && queue.remove(waiting) && queue.isEmpty()) {
                queues.remove(key);
            }
        }
    }

    /// Records that a key has changed.
    public void onKeyChanged(Key key) {
        if (queues.contains(key) && !reservationsByKey.containsKey(key)) {
            changedKeys.add(key);
        }
    }

    public boolean needsTicks() {
        return !reservationsByKey.isEmpty();
    }

    /// Wakes the clients whose commands would succeed now, and drops the clients whose time has passed.
    ///
    /// @param workspaces opens a workspace for dry runs on a key. Its changes are discarded
    public void wake(Function<Key, Workspace> workspaces, Now now, BiConsumer<NodeId, Message> sender) {
        while (!byExpiry.isEmpty() && now.hasReached(byExpiry.first().untilNanos())) {
            remove(byExpiry.first());
        }
        for (Key key = changedKeys.pollFirst(); key != null; key = changedKeys.pollFirst()) {
            // The dry runs share one workspace, so each client sees what the clients before it have consumed.
            Workspace sharedWorkspace = workspaces.apply(key);
            wake(key, () -> sharedWorkspace, now, sender);
        }
        if (!reservationsByKey.isEmpty()) {
            for (Reservation expiredReservation : reservationsByKey.values().stream()
                    .filter(waiting -> now.hasReached(waiting.untilNanos()))
                    .toList()) {
                reservationsByKey.remove(expiredReservation.key());
                expiredReservation.pending().forEach(reservationsByWaiter::remove);
                // The woken clients may be gone. Separate workspaces wake every client that could succeed on its own.
                wake(expiredReservation.key(), () -> workspaces.apply(expiredReservation.key()), now, sender);
            }
        }
    }

    private void wake(Key key, Supplier<Workspace> workspaces, Now now, BiConsumer<NodeId, Message> sender) {
        TreeSet<WaitingClient> queue = queues.get(key);
        if (queue == null) {
            return;
        }
        List<WaitingClient> clientsToWake = dryRun(key, queue, workspaces);
        awaitRetries(key, clientsToWake, now);
        clientsToWake.forEach(waiting -> wake(waiting, sender));
    }

    /// Executes the commands of a key's queue as a dry run, and returns the clients whose commands do not block.
    private List<WaitingClient> dryRun(Key key, Set<WaitingClient> queue, Supplier<Workspace> workspaces) {
        List<WaitingClient> clientsToWake = new ArrayList<>();
        try {
            for (WaitingClient waiting : queue) {
                Workspace workspace = workspaces.get();
                // Add the client before its command runs, so that it is also woken if the command throws.
                clientsToWake.add(waiting);
                engine.run(waiting.blocked().retryCommand(), workspace, waiting.client());
                boolean blocks = workspace.takeBlocked() != null;
                if (blocks) {
                    clientsToWake.removeLast();
                }
                if (blocks && !workspace.has(key)) {
                    // The key is used up, so the remaining clients would block too.
                    break;
                }
            }
        } catch (Aborted | CommandDefect _) {
            // Wake the client whose command failed, so that it gets the error. The clients after it are checked again
            // later.
        }
        return clientsToWake;
    }

    /// Reserves a key for the clients that are being woken, until they have retried.
    private void awaitRetries(Key key, List<WaitingClient> clientsToWake, Now now) {
        // Do not wait for a transaction's coordinator to retry. Its command consumes nothing, and another group may
        // have served it.
        List<WaiterId> consumers = clientsToWake.stream()
                .filter(waiting -> !waiting.blocked().retryCommand().is(0, AwaitCommand.NAME))
                .map(WaitingClient::waiterId)
                .toList();
        if (!consumers.isEmpty()) {
            Reservation reservation =
                    new Reservation(key, new LinkedHashSet<>(consumers), now.nanosAfterMillis(RETRY_TIMEOUT_MILLIS));
            reservationsByKey.put(key, reservation);
            reservation.pending().forEach(waiterId -> reservationsByWaiter.put(waiterId, reservation));
        }
    }

    private void wake(WaitingClient waiting, BiConsumer<NodeId, Message> sender) {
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
