package io.murmur.sim.check.listing;

import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.List;

/// Checks that, after the faults and a read of all keys, a scan through any node lists exactly the keys that show a
/// value. Each key must appear once and in order.
public final class ScansShowLiveKeys implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Scan scan : history.all(Fact.Scan.class)) {
            List<Key> living = history.livingKeys(scan.partition());
            history.judged("ScansShowLiveKeys");
            if (!living.equals(scan.keys())) {
                history.violate("a scan of partition " + scan.partition() + " lists " + scan.keys() + ", but " + living
                        + " show a value");
            }
        }
    }
}
