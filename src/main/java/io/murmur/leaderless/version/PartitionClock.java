package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.XxHash64;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The dots of one partition that a replica has durably applied: a set of counters for each actor.
///
/// A gap means that the replica has missed events. A void, which is a counter that will never be used, is added like
/// an applied event, so that gaps close. Mutable, owned by the state of one replica; not thread-safe.
public final class PartitionClock {

    /// No actor creates so many events. This counter in a clock means that the actor creates no more events, and that
    /// all events of it that no replica had are void.
    public static final long LAST_COUNTER = 1L << 44;

    private static final int ACTORS_MAX = 1 << 16;

    private static final IntervalSet ALL = IntervalSet.EMPTY.with(1, LAST_COUNTER);

    private final TreeMap<ActorId, IntervalSet> applied = new TreeMap<>();

    public void add(Dot dot) {
        addRange(dot.actor(), dot.counter(), dot.counter());
    }

    /// Adds the counters `from` to `to` of `actor`, both inclusive.
    public void addRange(ActorId actor, long from, long to) {
        applied.put(actor, appliedOf(actor).with(from, to));
    }

    public boolean covers(Dot dot) {
        return appliedOf(dot.actor()).contains(dot.counter());
    }

    public IntervalSet appliedOf(ActorId actor) {
        return applied.getOrDefault(actor, IntervalSet.EMPTY);
    }

    /// The counters of all actors that have any, sorted by actor. A live view: do not keep it.
    public Map<ActorId, IntervalSet> byActor() {
        return Collections.unmodifiableMap(applied);
    }

    public boolean isEmpty() {
        return applied.isEmpty();
    }

    /// For each actor the last counter before the first gap.
    public VersionVector withoutGaps() {
        ActorId[] actors = new ActorId[applied.size()];
        long[] counters = new long[actors.length];
        int size = 0;
        for (Map.Entry<ActorId, IntervalSet> entry : applied.entrySet()) {
            long counter = entry.getValue().contiguousTo();
            if (counter > 0) {
                actors[size] = entry.getKey();
                counters[size++] = counter;
            }
        }
        return VersionVector.of(Arrays.copyOf(actors, size), Arrays.copyOf(counters, size));
    }

    /// The counters of `actor` that are missing here, future ones included.
    public IntervalSet missingOf(ActorId actor) {
        return ALL.minus(appliedOf(actor));
    }

    /// The number of dots. Those of an actor that creates no more events do not count once all of them are here.
    public long size() {
        long size = 0;
        for (IntervalSet counters : applied.values()) {
            size += counters.max() < LAST_COUNTER ? counters.size() : 0;
        }
        return size;
    }

    /// Whether this clock contains every dot of `other`.
    public boolean coversAll(PartitionClock other) {
        return other.minus(this).isEmpty();
    }

    /// Adds the counters of `actor`.
    public void addAll(ActorId actor, IntervalSet counters) {
        put(actor, appliedOf(actor).union(counters));
    }

    /// Adds all dots of `other`.
    public void addAll(PartitionClock other) {
        other.applied.forEach((actor, counters) -> applied.merge(actor, counters, IntervalSet::union));
    }

    /// The dots of this clock that are not in `other`.
    public PartitionClock minus(PartitionClock other) {
        PartitionClock left = new PartitionClock();
        applied.forEach((actor, counters) -> left.put(actor, counters.minus(other.appliedOf(actor))));
        return left;
    }

    /// The dots up to `last` in their order.
    public PartitionClock upTo(Dot last) {
        PartitionClock head = new PartitionClock();
        for (Map.Entry<ActorId, IntervalSet> entry :
                applied.headMap(last.actor(), true).entrySet()) {
            boolean isLast = entry.getKey().equals(last.actor());
            head.put(entry.getKey(), isLast ? entry.getValue().upTo(last.counter()) : entry.getValue());
        }
        return head;
    }

    /// Removes the counters of all other incarnations of the same node.
    public void forgetOthersOf(ActorId actor) {
        applied.keySet().removeIf(other -> other.node().equals(actor.node()) && !other.equals(actor));
    }

    public void clear() {
        applied.clear();
    }

    private void put(ActorId actor, IntervalSet counters) {
        if (!counters.isEmpty()) {
            applied.put(actor, counters);
        }
    }

    public PartitionClock copy() {
        PartitionClock copy = new PartitionClock();
        copy.applied.putAll(applied);
        return copy;
    }

    public void writeTo(BytesWriter out) {
        out.varint(applied.size());
        applied.forEach((actor, counters) -> {
            actor.writeTo(out);
            counters.writeTo(out);
        });
    }

    /// Equal for equal clocks.
    public long digest() {
        BytesWriter out = new BytesWriter(128);
        writeTo(out);
        return XxHash64.hash(out.buffer(), 0, out.size(), 0);
    }

    /// Decodes a clock.
    ///
    /// @throws MalformedBytes when the bytes are not a clock in canonical form
    public static PartitionClock readFrom(BytesReader in) {
        PartitionClock clock = new PartitionClock();
        int size = in.count(ACTORS_MAX);
        for (int i = 0; i < size; i++) {
            clock.append(ActorId.readFrom(in), IntervalSet.readFrom(in));
        }
        return clock;
    }

    private void append(ActorId actor, IntervalSet counters) {
        if (counters.isEmpty()) {
            throw new MalformedBytes("a clock has no dot of " + actor + ", which it names");
        }
        if (!applied.isEmpty() && applied.lastKey().compareTo(actor) >= 0) {
            throw new MalformedBytes("the actors of a clock are not in order");
        }
        applied.put(actor, counters);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionClock that && applied.equals(that.applied);
    }

    @Override
    public int hashCode() {
        return applied.hashCode();
    }

    @Override
    public String toString() {
        return applied.toString();
    }
}
