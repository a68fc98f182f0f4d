package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// Checks that a node's count of live keys equals the number of its live rows. This must hold after any faults, even
/// on a node that may not serve requests.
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
