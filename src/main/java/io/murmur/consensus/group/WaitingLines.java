package io.murmur.consensus.group;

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
public final class WaitingLines {
    /// The time within which a woken client is expected to retry. After that the client may be gone, and all other
    /// clients of the key whose commands could succeed are woken.
    private static final int RETURN_MILLIS = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Identifies a waiting client across its attempts.
    private record Name(NodeId node, long id) {}

    /// A waiting client.
    ///
    /// @param number orders clients that have the same times
    /// @param sinceNanos the time at which the client started to wait
    /// @param untilNanos the time by which the command has either timed out or been retried, so that this record can
    ///     be dropped
    private record Waiting(Name name, long number, long sinceNanos, long untilNanos, Blocked blocked, Client client) {}

    /// The clients that were woken for a key and have not retried yet. Until they have, or until `untilNanos`, no
    /// other client is woken for that key.
    private record Offer(Key key, Set<Name> away, long untilNanos) {}

    private final Engine engine;
    private final LookupTable<Name, Waiting> byName = new LookupTable<>();
    private final TreeSet<Waiting> byEnd =
            new TreeSet<>(Comparator.comparingLong(Waiting::untilNanos).thenComparingLong(Waiting::number));
    private final LookupTable<Key, TreeSet<Waiting>> lines = new LookupTable<>();
    /// The keys with waiting clients that have changed since the last call of [#wake].
    private final TreeSet<Key> changed = new TreeSet<>();

    private final Map<Key, Offer> offered = new TreeMap<>();
    private final LookupTable<Name, Offer> woken = new LookupTable<>();

    private long lastNumber;

    public WaitingLines(Engine engine) {
        this.engine = engine;
    }

    /// Returns the record of a queued client's wait if its retry would overtake clients that are being woken for one
    /// of its keys. The client must then keep waiting. Otherwise returns null.
    @Nullable
    Blocked behindOthers(NodeId node, GroupMessage.Waiter waiter) {
        Waiting one = byName.get(new Name(node, waiter.id()));
        return one != null
                        && one.blocked().keys().stream()
                                .anyMatch(key -> changed.contains(key) || offered.containsKey(key))
                ? one.blocked()
                : null;
    }

    /// Records the outcome of an attempt: queues the client if the command blocked, and removes it otherwise.
    ///
    /// @param blocked the keys and the timeout for which the command waits, or null if it did not block
    public void attempted(NodeId node, GroupMessage.Waiter waiter, @Nullable Blocked blocked, Client client, Now now) {
        Name name = new Name(node, waiter.id());
        Offer offer = woken.remove(name);
        if (offer != null && offer.away().remove(name) && offer.away().isEmpty()) {
            offered.remove(offer.key());
            note(offer.key());
        }
        Waiting before = byName.get(name);
        if (before != null) {
            remove(before);
        }
        if (blocked != null) {
            long leftMillis =
                    blocked.timeoutMillis() == 0 ? Long.MAX_VALUE : blocked.timeoutMillis() - waiter.waitedMillis();
            long sinceNanos =
                    before != null ? before.sinceNanos() : now.nanos() - waiter.waitedMillis() * NANOS_PER_MILLI;
            add(new Waiting(
                    name,
                    ++lastNumber,
                    sinceNanos,
                    now.nanosAfterMillis(Math.clamp(leftMillis, 0, 2 * BlockedCalls.AGAIN_MILLIS_MAX)),
                    blocked,
                    client));
        }
    }

    private void add(Waiting one) {
        byName.put(one.name(), one);
        byEnd.add(one);
        for (Key key : one.blocked().keys()) {
            TreeSet<Waiting> line = lines.get(key);
            if (line == null) {
                line = new TreeSet<>(
                        Comparator.comparingLong(Waiting::sinceNanos).thenComparingLong(Waiting::number));
                lines.put(key, line);
            }
            line.add(one);
        }
    }

    private void remove(Waiting one) {
        byName.remove(one.name());
        byEnd.remove(one);
        for (Key key : one.blocked().keys()) {
            TreeSet<Waiting> line = lines.get(key);
            if (line != null && line.remove(one) && line.isEmpty()) {
                lines.remove(key);
            }
        }
    }

    /// Records that a key has changed.
    public void note(Key key) {
        if (lines.contains(key) && !offered.containsKey(key)) {
            changed.add(key);
        }
    }

    public boolean needsTicks() {
        return !offered.isEmpty();
    }

    /// Wakes the clients whose commands would succeed now, and drops the clients whose time has passed.
    ///
    /// @param trials opens a workspace for dry runs on a key. Its changes are discarded
    public void wake(Function<Key, Workspace> trials, Now now, BiConsumer<NodeId, Message> sender) {
        while (!byEnd.isEmpty() && now.hasReached(byEnd.first().untilNanos())) {
            remove(byEnd.first());
        }
        for (Key key = changed.pollFirst(); key != null; key = changed.pollFirst()) {
            Workspace shared = trials.apply(key);
            wake(key, () -> shared, now, sender);
        }
        if (!offered.isEmpty()) {
            for (Offer late : offered.values().stream()
                    .filter(one -> now.hasReached(one.untilNanos()))
                    .toList()) {
                offered.remove(late.key());
                late.away().forEach(woken::remove);
                wake(late.key(), () -> trials.apply(late.key()), now, sender);
            }
        }
    }

    private void wake(Key key, Supplier<Workspace> trials, Now now, BiConsumer<NodeId, Message> sender) {

        TreeSet<Waiting> line = lines.get(key);
        if (line == null) {
            return;
        }
        List<Waiting> served = dryRun(key, line, trials);
        awaitRetries(key, served, now);
        served.forEach(one -> wake(one, sender));
    }

    /// Executes the commands of a key's queue as a dry run, and returns the clients whose commands do not block.
    private List<Waiting> dryRun(Key key, TreeSet<Waiting> line, Supplier<Workspace> trials) {
        List<Waiting> served = new ArrayList<>();
        try {
            for (Waiting one : line) {
                Workspace keys = trials.get();
                served.add(one);
                engine.run(one.blocked().again(), keys, one.client());
                boolean blocks = keys.takeBlocked() != null;
                if (blocks) {
                    served.removeLast();
                }
                if (blocks && !keys.has(key)) {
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
        List<Name> takers = served.stream()
                .filter(one -> !one.blocked().again().is(0, AwaitCommand.NAME))
                .map(Waiting::name)
                .toList();
        if (!takers.isEmpty()) {
            Offer offer = new Offer(key, new LinkedHashSet<>(takers), now.nanosAfterMillis(RETURN_MILLIS));
            offered.put(key, offer);
            offer.away().forEach(name -> woken.put(name, offer));
        }
    }

    private void wake(Waiting one, BiConsumer<NodeId, Message> sender) {
        remove(one);
        sender.accept(one.name().node(), new GroupMessage.Woken(one.name().id()));
    }

    /// Wakes all clients when the term ends, so that they retry at the next leader.
    void wakeAll(GroupStep step) {
        List.copyOf(byEnd).forEach(one -> wake(one, step::send));
    }
}
