package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.Sites;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the changes between two epochs that matter to operators: members, plans and the placement of leaders. The
/// individual steps of a move are not logged.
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
        KeyMove move = next.keyMove();
        if (move != null && !move.equals(previous.keyMove())) {
            LOG.info(
                    "Epoch {}: the move of the namespace {} is {}",
                    next.epoch(),
                    move.namespace(),
                    move.phase().word());
        }
        if (!previous.placement().sites().equals(next.placement().sites())) {
            LOG.info("Epoch {}: {}", next.epoch(), describePlacement(next));
        }
    }

    private static String describePlacement(FormedCluster formed) {
        if (formed.placement().sites().equals(Sites.NONE)) {
            return "leaders are spread over all nodes again";
        }
        Set<NodeId> leaders = ContactOrder.of(formed.partitionMap()).stream()
                .map(formed.leaderOrder(List.of()))
                .map(List::getFirst)
                .collect(Collectors.toSet());
        return formed.members().stream()
                .filter(member -> leaders.contains(member.node()))
                .map(FormedCluster.Member::name)
                .collect(Collectors.joining(", ", "by the measured round trips, the best leaders are ", ""));
    }
}
