package io.murmur.sim.check.replica;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;

/// Checks that a replica's Merkle tree, which is updated with each change, equals the tree built from the rows. This
/// must hold even after crashes.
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
