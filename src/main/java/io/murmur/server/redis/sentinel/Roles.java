package io.murmur.server.redis.sentinel;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.RoleView;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.Topology;
import java.util.List;

/// Shows the role of this node on one port, in `ROLE`, `INFO` and `HELLO`. A role only directs clients: a node that
/// shows itself as a replica still accepts writes.
///
/// By default, every node shows itself as a master. Some clients refuse to write to a replica, and they may reach any
/// node through a load balancer. Other clients get a list of nodes and demand exactly one master. A node cannot tell
/// the two apart, so `murmur.redis.masters` chooses.
public final class Roles implements RoleView {

    private static final Reply MASTER = Reply.array(Reply.bulk("master"), Replies.ZERO, Replies.EMPTY_ARRAY);

    /// The master shows no replicas. Redisson would wait for all of them after each lock, but a write is acknowledged
    /// by a majority.
    private static final String MASTER_LINES = "role:master\r\nconnected_slaves:0\r\n";

    private final Sentinel sentinel;
    private final ServerMode mode;

    public Roles(Sentinel sentinel, ServerMode mode) {
        this.sentinel = sentinel;
        this.mode = mode;
    }

    /// Returns the reply to `ROLE`.
    Reply role() {
        return switch (mode) {
            case CLUSTER -> MASTER;
            case STANDALONE -> plainRole(sentinel.refresh());
            case SENTINEL -> Reply.array(Reply.bulk("sentinel"), Reply.texts(sentinel.names()));
        };
    }

    private Reply plainRole(Sentinel.State state) {
        if (isMaster(state)) {
            return MASTER;
        }
        // The fields of a replica's ROLE: role, host and port of the master, link state, and replication offset.
        boolean isConnected = state.isSelfEligible();
        return Reply.array(
                Reply.bulk("slave"),
                Reply.bulk(state.masterHost()),
                Reply.number(state.masterPort()),
                Reply.bulk(isConnected ? "connected" : "connect"),
                Reply.number(isConnected ? 0 : -1));
    }

    /// Returns whether this node is a master. By default every eligible node is one, because another sentinel may
    /// have named it.
    private boolean isMaster(Sentinel.State state) {
        Topology.Member master = state.master();
        return sentinel.hasOneMaster() ? master != null && master.node().self() : state.isSelfEligible();
    }

    private boolean showsOneMaster() {
        return mode == ServerMode.STANDALONE && sentinel.hasOneMaster();
    }

    @Override
    public String roleName() {
        if (mode == ServerMode.SENTINEL) {
            return "sentinel";
        }
        return showsOneMaster() && !isMaster(sentinel.refresh()) ? "replica" : "master";
    }

    @Override
    public String infoLines() {
        if (mode == ServerMode.SENTINEL) {
            return sentinelLines(sentinel.refresh());
        }
        return showsOneMaster() ? replicationLines(sentinel.refresh()) : MASTER_LINES;
    }

    private String replicationLines(Sentinel.State state) {
        return isMaster(state)
                ? MASTER_LINES
                : "role:slave\r\nmaster_host:" + state.masterHost() + "\r\nmaster_port:" + state.masterPort()
                        + "\r\nmaster_link_status:" + (state.isSelfEligible() ? "up" : "down")
                        + "\r\nmaster_sync_in_progress:0\r\nslave_read_only:0\r\nconnected_slaves:0\r\n";
    }

    private String sentinelLines(Sentinel.State state) {
        List<String> names = sentinel.names();
        String master = ",status=" + (state.master() == null ? "sdown" : "ok") + ",address=" + state.masterHost() + ":"
                + state.masterPort() + ",slaves="
                + sentinel.replicasShownOn(mode, state).size() + ",sentinels="
                + (sentinel.otherSentinelsShownOn(mode, state).size() + 1);
        StringBuilder lines = new StringBuilder("sentinel_masters:" + names.size() + "\r\nsentinel_tilt:0\r\n");
        for (int i = 0; i < names.size(); i++) {
            lines.append("master" + i + ":name=" + names.get(i) + master + "\r\n");
        }
        return lines.toString();
    }
}
