package io.murmur.shard.paxos;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.paxos.PaxosMeter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/// What the Paxos groups of a node have done, and their state, for metrics. It exists before the shard is opened.
/// Written on the thread of the shard, read on any thread.
public final class PaxosStatistics implements PaxosMeter {

    /// The groups at one moment.
    ///
    /// @param withoutMajority those that cannot decide a write
    /// @param filling those whose replica on this node does not vote yet
    public record View(Set<GroupId> withoutMajority, Set<GroupId> filling) {}

    private final Map<Event, LongAdder> counts = new EnumMap<>(Event.class);
    private volatile View view = new View(Set.of(), Set.of());

    public PaxosStatistics() {
        for (Event event : Event.values()) {
            counts.put(event, new LongAdder());
        }
    }

    @Override
    public void count(Event event) {
        Objects.requireNonNull(counts.get(event)).increment();
    }

    public long of(Event event) {
        return Objects.requireNonNull(counts.get(event)).sum();
    }

    /// About a second old.
    public View view() {
        return view;
    }

    public void publish(View next) {
        view = next;
    }
}
