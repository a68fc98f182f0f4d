package io.murmur.load.crowd;

import io.murmur.load.generator.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The effect of a crowd on the regular clients and on the node.
///
/// @param what a description of the crowd's behaviour
/// @param connected the number of connections that the crowd made
/// @param refused the number of the crowd's connections that failed
/// @param open the node's open connections at the end, including those of regular clients
/// @param closedByNode the number of connections that the node closed during the phase
/// @param rssMib the node's resident memory at the end
record CrowdImpact(String what, Tally others, long connected, long refused, long open, long closedByNode, long rssMib) {

    String line() {
        return String.format(
                Locale.ROOT,
                "%-16s p50 %6.2f ms, p99 %7.2f ms, longest %7.1f ms, %d failed; %,d connections made, %,d open, %,d"
                        + " cut; %d MiB",
                what,
                others.latencyMillis(50),
                others.latencyMillis(99),
                others.latencyMillis(100),
                failed(),
                connected,
                open,
                closedByNode,
                rssMib);
    }

    private long failed() {
        return others.refused() + others.missing() + others.unanswered();
    }

    /// Returns one message for each result that is outside the limits of `plan`.
    List<String> faults(CrowdPlan plan) {
        List<String> faults = new ArrayList<>();
        if (failed() > 0) {
            faults.add(what + ": " + failed() + " requests of regular clients failed " + others.refusal());
        }
        if (others.latencyMillis(100) > plan.waitMillisMax()) {
            faults.add(String.format(
                    Locale.ROOT, "%s: a regular client waited for %.0f ms", what, others.latencyMillis(100)));
        }
        if (refused > 0) {
            faults.add(what + ": " + refused + " connections could not be made");
        }
        if (rssMib > plan.rssMibMax()) {
            faults.add(what + ": the node took " + rssMib + " MiB");
        }
        return faults;
    }
}
