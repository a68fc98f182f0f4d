package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Checks that no node waits forever without a reason. If no member's data directory was lost, all nodes must be
/// members with equal tables after the faults. Otherwise each node must be a member or report why it cannot join.
final class NodesJoinOrReportWhyNot implements Checker {

    @Override
    public void check(List<Fact> facts, Consumer<String> violate) {
        TreeSet<String> tables = new TreeSet<>();
        for (Fact fact : facts) {
            if (fact instanceof Fact.Ended(var name, var status, var undisturbed)) {
                if (status instanceof BootstrapStatus.Member(var formed) && undisturbed) {
                    tables.add(describe(formed));
                } else if (undisturbed || waitsWithoutReason(status)) {
                    violate.accept("node " + name + " did not arrive: " + status);
                }
            }
        }
        if (tables.size() > 1) {
            violate.accept("the members' tables differ: " + tables);
        }
    }

    private static boolean waitsWithoutReason(BootstrapStatus status) {
        return switch (status) {
            case BootstrapStatus.SecondCluster _ ->
                throw new AssertionError("no simulated member calls another cluster");
            case BootstrapStatus.WaitingFor _, BootstrapStatus.Voting _ -> true;
            case BootstrapStatus.Refused(var reasons) -> reasons.isEmpty();
            case BootstrapStatus.Member _ -> false;
        };
    }

    private static String describe(FormedCluster formed) {
        return formed.toString();
    }
}
