package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// After any faults, and even if a node may not answer, the number of live keys that it counted equals the
/// number of its live rows.
public final class CountsFitRows implements Checker {

    @Override
    public void check(History history) {
        for (Fact.OwnCount own : history.all(Fact.OwnCount.class)) {
            if (own.counted() > 0 || own.rows() > 0) {
                history.judged("CountsFitRows");
            }
            if (own.counted() != own.rows()) {
                history.violate(own.node() + " counts " + own.counted() + " living keys in partition " + own.partition()
                        + " but has " + own.rows() + " rows of such");
            }
        }
    }
}
