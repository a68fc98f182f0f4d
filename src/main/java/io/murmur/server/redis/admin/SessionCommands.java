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
import io.murmur.shard.SessionIndexes;

/// Implements `KV.SESSION`, which begins or ends the [CausalSession] of a connection. A client can continue a session
/// on another connection by passing the session's token.
///
/// Each subcommand waits until all earlier commands of the connection have their replies, so that it is clear which
/// commands belong to the session.
final class SessionCommands {

    private static final int FIRST_OPTION = 2;

    /// Every token is longer than this, so a shorter word is a misspelled or misplaced option.
    private static final int OPTION_LENGTH_MAX = 7;

    private static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED", "not all members of the cluster run a version with local sessions; upgrade all of them");

    private final ShownClusterCache cluster;

    /// @param cluster provides the cluster id and the partitions that session tokens refer to
    SessionCommands(ShownClusterCache cluster) {
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serveExclusively("KV.SESSION BEGIN", this::begin)
                .serveExclusively("KV.SESSION TOKEN", this::token)
                .serveExclusively("KV.SESSION END", SessionCommands::end)
                .serve("KV.READS", ReadsCommand::handle);
    }

    private void begin(Call call) {
        Request request = call.request();
        boolean isLocal = request.size() > FIRST_OPTION && request.is(FIRST_OPTION, "LOCAL");
        int tokenIndex = isLocal ? FIRST_OPTION + 1 : FIRST_OPTION;
        boolean isSync = isLocal && request.size() > tokenIndex && request.is(request.size() - 1, "SYNC");
        int tokenCount = request.size() - tokenIndex - (isSync ? 1 : 0);
        if (tokenCount > 1 || (tokenCount == 1 && request.bytesAt(tokenIndex).length <= OPTION_LENGTH_MAX)) {
            call.answer(Reply.error("syntax error: KV.SESSION BEGIN [token] or KV.SESSION BEGIN LOCAL [token] [SYNC]"));
            return;
        } else if (isLocal && !cluster.hasLocalReads()) {
            call.answer(UPGRADE_REQUIRED);
            return;
        }
        ClusterSnapshot snapshot = cluster.current().snapshot();
        CausalSession session = tokenCount == 1
                ? SessionToken.decode(snapshot.clusterId(), snapshot.partitions(), request.bytesAt(tokenIndex))
                : new CausalSession(snapshot.partitions());
        boolean becomesLocal = isLocal && session.localIndexes() == null;
        if (becomesLocal) {
            session.setLocalIndexes(new SessionIndexes());
        }
        call.session().setCausalSession(session);
        // The token of an ordinary session does not say what that session has seen of the Raft groups.
        if (isSync || (becomesLocal && tokenCount == 1)) {
            call.session().requireLeaders();
        }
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
