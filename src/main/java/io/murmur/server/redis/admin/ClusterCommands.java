package io.murmur.server.redis.admin;

import io.murmur.bytes.SlotHash;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.cluster.ShownCluster.SlotRange;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import java.util.ArrayList;
import java.util.List;

/// Implements the subcommands of `CLUSTER` that describe this cluster in the formats of Redis Cluster.
final class ClusterCommands {

    private final ShownClusterCache cluster;

    ClusterCommands(ShownClusterCache cluster) {
        this.cluster = cluster;
    }

    /// Implements `CLUSTER SLOTS`. The reply describes each node with three elements: address, port and id. Redis 7
    /// adds a fourth element for further addresses. Murmur omits it, because its nodes have no further addresses
    /// and older clients reject the longer list.
    void slots(Call call) {
        List<Reply> ranges = new ArrayList<>();
        for (SlotRange range : cluster.readBy(call.session().mapReader()).ranges()) {
            ClusterNode node = range.node();
            ranges.add(Reply.array(
                    Reply.number(range.first()),
                    Reply.number(range.last()),
                    Reply.array(Reply.bulk(node.host()), Reply.number(node.port()), Reply.bulk(node.redisNodeId()))));
        }
        call.answer(new Reply.Array(ranges));
    }

    void shards(Call call) {
        ShownCluster assignment = cluster.readBy(call.session().mapReader());
        List<Reply> shards = new ArrayList<>();
        for (ClusterNode node : assignment.snapshot().nodes()) {
            List<Reply> slots = new ArrayList<>();
            for (SlotRange range : assignment.rangesOf(node)) {
                slots.add(Reply.number(range.first()));
                slots.add(Reply.number(range.last()));
            }
            shards.add(Reply.map(
                    Reply.bulk("slots"), new Reply.Array(slots), Reply.bulk("nodes"), Reply.array(describeNode(node))));
        }
        call.answer(new Reply.Array(shards));
    }

    private static Reply describeNode(ClusterNode node) {
        return Reply.map(
                Reply.bulk("id"), Reply.bulk(node.redisNodeId()),
                Reply.bulk("port"), Reply.number(node.port()),
                Reply.bulk("ip"), Reply.bulk(node.host()),
                Reply.bulk("endpoint"), Reply.bulk(node.host()),
                Reply.bulk("role"), Reply.bulk("master"),
                Reply.bulk("replication-offset"), Replies.ZERO,
                Reply.bulk("health"), Reply.bulk(node.isUsable() ? "online" : "fail"));
    }

    /// Implements `CLUSTER NODES`. The reply has one line per node, with these fields: id, address, flags, master,
    /// ping sent, pong received, epoch, link state and slots.
    void nodes(Call call) {
        ShownCluster assignment = cluster.readBy(call.session().mapReader());
        StringBuilder lines = new StringBuilder();
        for (ClusterNode node : assignment.snapshot().nodes()) {
            lines.append(node.redisNodeId())
                    .append(' ')
                    .append(node.host())
                    .append(':')
                    .append(node.port());
            // `@0` is the port of the Redis cluster bus, which Murmur does not have.
            lines.append("@0 ").append(node.self() ? "myself," : "").append("master");
            lines.append(node.isUsable() ? "" : ",fail")
                    .append(node.port() == 0 ? ",noaddr" : "")
                    .append(" - 0 0 ")
                    .append(assignment.snapshot().configEpoch());
            lines.append(node.isUsable() ? " connected" : " disconnected");
            for (SlotRange range : assignment.rangesOf(node)) {
                lines.append(' ').append(range.first());
                lines.append(range.first() == range.last() ? "" : "-" + range.last());
            }
            lines.append('\n');
        }
        call.answer(new Reply.Verbatim(lines.toString()));
    }

    /// Implements `CLUSTER INFO`. The state is always `ok`: clients stop sending commands when they read `fail`,
    /// although the node still serves every key that it can. The field `cluster_slots_fail` has the number of slots
    /// without a quorum.
    void info(Call call) {
        ShownCluster assignment = cluster.current();
        int failedSlots = assignment.slotsWithoutMajority();
        long epoch = assignment.snapshot().configEpoch();
        call.answer(new Reply.Verbatim("cluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:"
                + SlotHash.SLOTS
                + "\r\ncluster_slots_ok:" + (SlotHash.SLOTS - failedSlots)
                + "\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:"
                + failedSlots + "\r\ncluster_known_nodes:"
                + assignment.snapshot().nodes().size() + "\r\ncluster_size:"
                + assignment.mastersWithSlots() + "\r\ncluster_current_epoch:" + epoch + "\r\ncluster_my_epoch:" + epoch
                + "\r\n"));
    }

    void myId(Call call) {
        call.answer(Reply.bulk(cluster.current().self().redisNodeId()));
    }

    void keySlot(Call call) {
        call.answer(Reply.number(SlotHash.slotOf(call.request().bytesAt(2))));
    }

    void ok(Call call) {
        call.answer(Replies.OK);
    }

    void emptyList(Call call) {
        call.answer(Replies.EMPTY_ARRAY);
    }

    void replicas(Call call) {
        // Every node is shown as a master without replicas. The lookup only rejects an unknown id.
        requireNode(call.request());
        call.answer(Replies.EMPTY_ARRAY);
    }

    void failureReports(Call call) {
        call.answer(Reply.number(requireNode(call.request()).isUsable() ? 0 : 1));
    }

    private ClusterNode requireNode(Request request) {
        String id = request.text(2);
        return cluster.current().snapshot().nodes().stream()
                .filter(node -> node.redisNodeId().equals(id))
                .findFirst()
                .orElseThrow(() -> new CommandError("Unknown node " + id));
    }
}
