package io.murmur.server.redis.admin;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.causal.CausalSession;
import io.murmur.server.redis.causal.SessionToken;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.link.LinkService;
import io.murmur.shard.SessionIndexes;
import java.util.ArrayList;
import java.util.List;

/// Implements `KV.SESSION`, which begins or ends the [CausalSession] of a connection. A client can continue a session
/// on another connection by passing the session's token.
///
/// Each subcommand waits until all earlier commands of the connection have their replies, so that it is clear which
/// commands belong to the session.
public final class SessionCommands {

    private static final int FIRST_OPTION = 2;

    /// Every token is longer than this, so a shorter word is a misspelled or misplaced option.
    private static final int OPTION_LENGTH_MAX = 7;

    private static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED", "not all members of the cluster run a version with local sessions; upgrade all of them");

    /// How long a session from another region waits for its writes to arrive.
    private static final int ARRIVAL_MILLIS = 2_000;

    private static final Reply NOT_ARRIVED = new Reply.Failure(
            "TRYAGAIN", "some writes of this session have not arrived from its region yet; the session has not begun");

    private final ShownClusterCache cluster;
    private final LinkService links;
    private final NamespaceSource namespaces;

    /// @param cluster provides the cluster id and the partitions that session tokens refer to
    public SessionCommands(ShownClusterCache cluster, LinkService links, NamespaceSource namespaces) {
        this.namespaces = namespaces;
        this.links = links;
        this.cluster = cluster;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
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
        byte[] token = tokenCount == 1 ? request.bytesAt(tokenIndex) : null;
        String ownId = links.idOf(snapshot.clusterId());
        String issuer = links.linkedIds().stream()
                .filter(id -> token != null && SessionToken.isOf(id, token))
                .findFirst()
                .orElse(ownId);
        CausalSession session = token == null
                ? new CausalSession(snapshot.partitions())
                : SessionToken.decode(issuer, snapshot.partitions(), token);
        SessionIndexes indexes = session.localIndexes();
        if (indexes != null && namespaces.current().switches().count() > 0) {
            // The session's writes may have moved to groups that its token does not list.
            indexes.requireLeadersOfOtherGroups();
        }
        if (issuer.equals(ownId)) {
            start(call, session, isLocal, isSync || (isLocal && token != null && session.localIndexes() == null));
        } else {
            // The Raft groups of another region mean nothing here.
            session.setLocalIndexes(null);
            awaitArrival(call, session, snapshot, () -> start(call, session, isLocal, isLocal));
        }
    }

    /// Waits until a majority of each partition's replicas has what the session has seen in another region.
    private static void awaitArrival(Call call, CausalSession session, ClusterSnapshot snapshot, Runnable onArrived) {
        List<ClientOperation.Confirm> arrivals = session.arrivals(
                partition ->
                        Quorums.majorityOf(snapshot.replicas().get(partition).size()),
                ARRIVAL_MILLIS);
        List<Boolean> results = new ArrayList<>();
        if (arrivals.isEmpty()) {
            onArrived.run();
        }
        for (ClientOperation.Confirm arrival : arrivals) {
            call.submit(arrival, outcome -> {
                results.add(outcome instanceof Outcome.Counted counted && counted.number() >= arrival.replicas());
                if (results.size() == arrivals.size() && results.contains(false)) {
                    call.answer(NOT_ARRIVED);
                } else if (results.size() == arrivals.size()) {
                    onArrived.run();
                }
            });
        }
    }

    /// @param needsLeaders whether the session must first read from the leaders. The token of an ordinary session
    ///     does not say what that session has seen of the Raft groups
    private static void start(Call call, CausalSession session, boolean isLocal, boolean needsLeaders) {
        if (isLocal && session.localIndexes() == null) {
            session.setLocalIndexes(new SessionIndexes());
        }
        call.session().setCausalSession(session);
        if (needsLeaders) {
            call.session().requireLeaders();
        }
        call.answer(Replies.OK);
    }

    private void token(Call call) {
        CausalSession session = call.session().causalSession();
        call.answer(
                session == null
                        ? Reply.error("this connection has no session: begin one with KV.SESSION BEGIN")
                        : Reply.bulk(SessionToken.encode(
                                links.idOf(cluster.current().snapshot().clusterId()), session)));
    }

    private static void end(Call call) {
        call.session().setCausalSession(null);
        call.answer(Replies.OK);
    }
}
