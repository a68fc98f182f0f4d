package io.murmur.consensus.paxos;

import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Replies;
import java.util.List;

/// Makes all future fencing tokens of a group exceed a given token. Not thread-safe.
///
/// The replicas store the token as if a purged register had issued it. A majority is not enough, because a proposer
/// needs no prepare for a key that it has written last, and so would not learn the token.
///
/// The reply is OK if all replicas have the token, and nil if only a majority has it. The other replicas then learn
/// the token with their next prepare.
final class TokenRaise implements GroupTask.Work {

    private final ReplicaContext context;
    private final GroupTask task;
    private final Survey survey;

    TokenRaise(ReplicaContext context, GroupTask task, long token) {
        this.context = context;
        this.task = task;
        // The request asks for no rows. It only makes each replica persist the token before it replies.
        var terms = new PaxosMessage.Terms(0, 0, new PurgeHistory(List.of(), token));
        this.survey = new Survey(context, terms, new WantedRows(null, 0), List.of());
        task.survey = survey;
    }

    @Override
    public void proceed() {
        List<NodeId> unconfirmedReplicas = context.safeguards.has(Safeguard.RAISE_AT_ALL_REPLICAS)
                ? context.allNodes().stream()
                        .filter(node -> !survey.hasReplied(node))
                        .toList()
                : List.of();
        // Wait for every reachable replica. Unreachable ones are not awaited.
        if (survey.hasMajority() && unconfirmedReplicas.stream().noneMatch(context::isReachable)) {
            task.complete(unconfirmedReplicas.isEmpty() ? Replies.OK : Replies.NULL);
        }
    }
}
