package io.murmur.sim.check;

import io.murmur.sim.Fact;
import io.murmur.sim.History;
import java.util.List;

/// Checks that a read in a quiet cluster asks the nearest replicas, and no more than it needs. A further request would
/// mean that the read hedges before the reply could have arrived.
public final class ReadsAskNearestReplicas implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Asked read : history.all(Fact.Asked.class)) {
            history.judged("ReadsAskNearestReplicas");
            if (read.askedMicros().size() != read.needed()) {
                history.violate("a read did not ask as many nodes as it needs: " + read);
            } else if (!areNearest(read)) {
                history.violate("a read did not ask the nearest replicas: " + read);
            }
        }
    }

    /// A node counts as nearest if it is at most a millisecond or a tenth farther away.
    private static boolean areNearest(Fact.Asked read) {
        List<Long> asked = read.askedMicros().stream().sorted().toList();
        List<Long> nearest = read.replicaMicros().stream().sorted().toList();
        for (int i = 0; i < asked.size(); i++) {
            if (asked.get(i) > nearest.get(i) + Math.max(1_000, nearest.get(i) / 10)) {
                return false;
            }
        }
        return true;
    }
}
