package io.murmur.server.redis.admin;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.causal.CausalSession;
import io.murmur.server.redis.causal.SessionToken;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;

/// Implements `KV.SESSION`, which begins or ends the [CausalSession] of a connection. A client can continue a session
/// on another connection by passing the session's token.
///
/// Each subcommand waits until all earlier commands of the connection have their replies, so that it is clear which
/// commands belong to the session.
final class SessionCommands {

    private static final int TOKEN_INDEX = 2;

    private final ShownClusterCache cluster;

    /// @param cluster provides the cluster id and the partitions that session tokens refer to
    SessionCommands(ShownClusterCache cluster) {
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serveExclusively("KV.SESSION BEGIN", this::begin)
                .serveExclusively("KV.SESSION TOKEN", this::token)
                .serveExclusively("KV.SESSION END", SessionCommands::end);
    }

    private void begin(Call call) {
        Request request = call.request();
        if (request.size() > TOKEN_INDEX + 1) {
            call.answer(Reply.error("syntax error: KV.SESSION BEGIN [token]"));
            return;
        }
        ClusterSnapshot snapshot = cluster.current().snapshot();
        call.session()
                .setCausalSession(
                        request.size() > TOKEN_INDEX
                                ? SessionToken.decode(
                                        snapshot.clusterId(), snapshot.partitions(), request.bytesAt(TOKEN_INDEX))
                                : new CausalSession(snapshot.partitions()));
        call.answer(Replies.OK);
    }

    private void token(Call call) {
        CausalSession session = call.session().causalSession();
        call.answer(
                session == null
                        ? Reply.error("this connection has no session: begin one with KV.SESSION BEGIN")
                        : Reply.bulk(
                                SessionToken.encode(cluster.current().snapshot().clusterId(), session)));
    }

    private static void end(Call call) {
        call.session().setCausalSession(null);
        call.answer(Replies.OK);
    }
}
