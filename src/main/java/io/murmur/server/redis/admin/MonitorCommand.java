package io.murmur.server.redis.admin;

import io.murmur.messaging.monitor.Monitors;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.SessionDirectory;

/// Handles `MONITOR`. On the plain port it shows the commands of all nodes. On the cluster port it shows only those of
/// this node, because Redis Cluster clients send it to every node.
public final class MonitorCommand {

    private static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED",
            "not all members of the cluster run a version with MONITOR; upgrade all of them, or use the cluster port"
                    + " to see one node");

    private final Monitors monitors;
    private final SessionDirectory sessions;
    private final boolean showsAllNodes;

    public MonitorCommand(Monitors monitors, SessionDirectory sessions, ServerMode mode) {
        this.monitors = monitors;
        this.sessions = sessions;
        this.showsAllNodes = mode == ServerMode.STANDALONE;
    }

    public void registerIn(CommandRegistry registry) {
        registry.serveExclusively("MONITOR", this::handle);
    }

    private void handle(Call call) {
        if (call.session().monitor() != null) {
            // As in Redis, a second MONITOR gets no reply.
            call.answerByPushes();
        } else if (showsAllNodes && !monitors.canShowAllNodes()) {
            call.answer(UPGRADE_REQUIRED);
        } else if (call.session().subscriber() == null) {
            call.await(call.session().link().moveToSubscribers(), _ -> start(call));
        } else {
            start(call);
        }
    }

    private void start(Call call) {
        call.session().startMonitor(monitors, showsAllNodes, sessions);
        if (showsAllNodes) {
            // After the reply, the client expects to see each command that it sends to any node.
            call.await(monitors.whenConnected(), _ -> call.answer(Replies.OK));
        } else {
            call.answer(Replies.OK);
        }
    }
}
