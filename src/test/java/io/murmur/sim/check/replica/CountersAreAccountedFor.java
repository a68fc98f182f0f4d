package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// Checks that, at the end of a run, each replica knows every counter that it has assigned as either applied or void,
/// without a gap.
public final class CountersAreAccountedFor implements Checker {

    @Override
    public void check(History history) {
        for (Fact.OwnCounters own : history.all(Fact.OwnCounters.class)) {
            if (own.last() > 0) {
                history.judged("CountersAreAccountedFor");
            }
            if (!own.known().isContiguous() || own.known().max() < own.last()) {
                history.violate("counters of " + own.self() + " in partition " + own.partition()
                        + " are neither applied nor void: " + own.known() + " of " + own.last());
            }
        }
    }
}
