package io.murmur.node.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the changes between two epochs that matter to operators: members and plans. The individual steps of a move
/// are not logged.
final class EpochLog {

    private static final Logger LOG = LoggerFactory.getLogger(EpochLog.class);

    private EpochLog() {}

    static void logChanges(FormedCluster previous, FormedCluster next) {
        for (FormedCluster.Member member : next.members()) {
            if (previous.nameOf(member.node()) == null) {
                LOG.info("Epoch {}: {} at {} is a member", next.epoch(), member.name(), member.address());
            }
        }
        for (FormedCluster.Member member : previous.members()) {
            if (next.nameOf(member.node()) == null) {
                LOG.info(
                        "Epoch {}: {} {}",
                        next.epoch(),
                        member.name(),
                        next.lostNodes().contains(member.node()) ? "was declared lost" : "has left");
            }
        }
        Planning.Plan previousPlan = previous.planning().plan();
        Planning.Plan plan = next.planning().plan();
        if (plan != null && (previousPlan == null || !previousPlan.changes().equals(plan.changes()))) {
            LOG.info("Epoch {}: executing a plan with {} moves: {}", next.epoch(), plan.moves(), plan.changes());
        } else if (plan == null && previousPlan != null) {
            LOG.info("Epoch {}: {}", next.epoch(), next.planning().outcome());
        }
    }
}
