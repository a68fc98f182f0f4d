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

/// The blocked clients of each key, in the order of their arrival. A Raft leader has one instance for each term, and a
/// Paxos proposer has one. Not thread-safe.
///
/// When a key changes, the commands in its line run on trial, and those that would be served are woken. So one
/// element wakes one of a thousand clients. Only how soon somebody is served depends on this: see [BlockedCalls].
public final class WaitingLines {
    /// Clients that are not back so long after they were woken may be gone. Then all others are woken.
    private static final int RETURN_MILLIS = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Name(NodeId node, long id) {}

    /// @param number tells those apart that have the same times
    /// @param untilNanos by then it has ended or was tried again
    private record Waiting(Name name, long number, long sinceNanos, long untilNanos, Blocked blocked, Client client) {}

    /// Clients that were woken for a key and are not back. Until they are, nobody else is woken for it.
    private record Offer(Key key, Set<Name> away, long untilNanos) {}

    private final Engine engine;
    private final LookupTable<Name, Waiting> byName = new LookupTable<>();
    private final TreeSet<Waiting> byEnd =
            new TreeSet<>(Comparator.comparingLong(Waiting::untilNanos).thenComparingLong(Waiting::number));
    private final LookupTable<Key, TreeSet<Waiting>> lines = new LookupTable<>();
    private final TreeSet<Key> changed = new TreeSet<>();

    private final Map<Key, Offer> offered = new TreeMap<>();
    private final LookupTable<Name, Offer> woken = new LookupTable<>();

    private long lastNumber;

    public WaitingLines(Engine engine) {
        this.engine = engine;
    }

    /// For what a client waits who is in line, and would overtake those who are being woken; else null.
    @Nullable
    Blocked behindOthers(NodeId node, GroupMessage.Waiter waiter) {
        Waiting one = byName.get(new Name(node, waiter.id()));
        return one != null
                        && one.blocked().keys().stream()
                                .anyMatch(key -> changed.contains(key) || offered.containsKey(key))
                ? one.blocked()
                : null;
    }

    /// An attempt has run.
    ///
    /// @param blocked null if it was served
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

    /// A key has changed.
    public void note(Key key) {
        if (lines.contains(key) && !offered.containsKey(key)) {
            changed.add(key);
        }
    }

    public boolean needsTicks() {
        return !offered.isEmpty();
    }

    /// Wakes who would be served now.
    ///
    /// @param trials opens a workspace for a key, whose changes are dropped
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
            // The last one finds out by itself, and the others are looked at again.
        }
        // A coordinator takes nothing with its command, and may have been served by another group.
        List<Name> takers = served.stream()
                .filter(one -> !one.blocked().again().is(0, AwaitCommand.NAME))
                .map(Waiting::name)
                .toList();
        if (!takers.isEmpty()) {
            Offer offer = new Offer(key, new LinkedHashSet<>(takers), now.nanosAfterMillis(RETURN_MILLIS));
            offered.put(key, offer);
            offer.away().forEach(name -> woken.put(name, offer));
        }
        served.forEach(one -> wake(one, sender));
    }

    private void wake(Waiting one, BiConsumer<NodeId, Message> sender) {
        remove(one);
        sender.accept(one.name().node(), new GroupMessage.Woken(one.name().id()));
    }

    /// Sends everybody to the next leader.
    void wakeAll(GroupStep step) {
        List.copyOf(byEnd).forEach(one -> wake(one, step::send));
    }
}
