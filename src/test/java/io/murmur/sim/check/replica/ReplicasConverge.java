package io.murmur.sim.check.replica;

import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Checks convergence. Some time after the faults, without any client read or write, all replicas must hold the same
/// bytes for a key and must have applied the same dots of a partition.
public final class ReplicasConverge implements Checker {

    @Override
    public void check(History history) {
        Map<Key, Fact.Held> first = new TreeMap<>();
        for (Fact.Held held : history.all(Fact.Held.class)) {
            Fact.Held other = first.putIfAbsent(held.key(), held);
            if (other != null) {
                history.judged("ReplicasConverge.rows");
            }
            if (other != null && !Objects.equals(other.bytes(), held.bytes())) {
                history.violate("replicas of " + held.key() + " did not converge: " + other.replica() + " knows "
                        + other.known() + ", " + held.replica() + " knows " + held.known());
            }
        }
        Map<Integer, Fact.Applied> clocks = new TreeMap<>();
        for (Fact.Applied applied : history.all(Fact.Applied.class)) {
            Fact.Applied other = clocks.putIfAbsent(applied.partition(), applied);
            if (other != null) {
                history.judged("ReplicasConverge.clocks");
            }
            if (other != null && !other.clock().equals(applied.clock())) {
                PartitionClock missing = other.clock().minus(applied.clock());
                missing.addAll(applied.clock().minus(other.clock()));
                history.violate("clocks of partition " + applied.partition() + " did not converge: " + other.replica()
                        + " and " + applied.replica() + " differ in " + missing);
            }
        }
    }
}
