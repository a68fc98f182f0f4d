package io.murmur.sim.check;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.sim.Fact;
import io.murmur.sim.History;

/// Checks availability after all faults and moves have ended. Every read and plain write must succeed if its node
/// reaches a quorum, even while another node is down.
public final class QuorumsAreServedAfterFaults implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Probe probe : history.all(Fact.Probe.class)) {
            history.judged(
                    probe.isNodeDown() ? "QuorumsAreServedAfterFaults.oneDown" : "QuorumsAreServedAfterFaults.allUp");
            if (!(probe.outcome() instanceof Outcome.Read || probe.outcome() instanceof Outcome.Written)) {
                history.violate("not served after the faults, though a quorum was reachable: " + probe);
            }
        }
    }
}
