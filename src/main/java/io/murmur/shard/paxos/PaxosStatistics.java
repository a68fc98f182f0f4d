package io.murmur.shard.paxos;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.paxos.PaxosMeter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/// The event counters and the state of a node's Paxos groups, for metrics. This object exists before the shard is
/// opened. It is written on the shard's thread, and may be read from any thread.
public final class PaxosStatistics implements PaxosMeter {

    /// The state of the groups at one moment.
    ///
    /// @param withoutMajority the groups that cannot decide a write
    /// @param filling the groups whose replica on this node does not vote yet
    public record View(Set<GroupId> withoutMajority, Set<GroupId> filling) {}

    private final Map<Event, LongAdder> counts = new EnumMap<>(Event.class);
    private volatile View view = new View(Set.of(), Set.of());
    private volatile long tombstones;

    public PaxosStatistics() {
        for (Event event : Event.values()) {
            counts.put(event, new LongAdder());
        }
    }

    @Override
    public void count(Event event) {
        Objects.requireNonNull(counts.get(event)).increment();
    }

    public long countOf(Event event) {
        return Objects.requireNonNull(counts.get(event)).sum();
    }

    /// Returns the last published state, which is up to about a second old.
    public View view() {
        return view;
    }

    public void publish(View newView) {
        view = newView;
    }

    /// Returns the number of deleted keys in limited databases that this node still stores.
    public long tombstones() {
        return tombstones;
    }

    void publishTombstones(long count) {
        tombstones = count;
    }
}
