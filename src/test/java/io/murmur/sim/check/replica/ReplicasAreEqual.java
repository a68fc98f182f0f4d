package io.murmur.sim.check.replica;

import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Checks that, after the faults and a read of all keys, all replicas of a key hold the same bytes or all hold
/// nothing.
public final class ReplicasAreEqual implements Checker {

    @Override
    public void check(History history) {
        Map<Key, Fact.Row> first = new TreeMap<>();
        for (Fact.Row row : history.all(Fact.Row.class)) {
            Fact.Row other = first.putIfAbsent(row.key(), row);
            if (other != null) {
                history.judged("ReplicasAreEqual");
            }
            if (other != null && !Objects.equals(other.bytes(), row.bytes())) {
                history.violate("replicas of " + row.key() + " differ after a read of all: " + other.replica() + " and "
                        + row.replica());
            }
        }
    }
}
