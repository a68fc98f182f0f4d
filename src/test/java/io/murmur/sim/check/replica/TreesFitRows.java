package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// A replica updates its Merkle tree with each change. Even after crashes, it equals the tree built from the
/// rows.
public final class TreesFitRows implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Applied applied : history.all(Fact.Applied.class)) {
            history.judged("TreesFitRows");
            if (!applied.treeFits()) {
                history.violate("the tree of partition " + applied.partition() + " on " + applied.replica()
                        + " is not that of its rows");
            }
        }
    }
}
