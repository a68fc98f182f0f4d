package io.murmur.leaderless.purge;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One attempt to purge a deleted key, or to declare a range of lost events void.
///
/// The round has two phases. First it asks all voters to vote. Once enough have voted yes, it tells all replicas to
/// execute the purge, and succeeds when all have done so. In either phase the round fails if a node does not reply,
/// rejects the request, or holds other data than this node.
final class PurgeRound {

    /// The number of correlation ids that a round uses: one for each phase.
    static final int PHASES = 2;

    private enum Phase {
        VOTING,
        PURGING,
        PURGED,
        FAILED
    }

    private final PurgeSubject subject;
    private final PartitionMap.ReplicaSet replicas;
    private final PurgeSettings settings;
    private final long correlation;
    private final boolean checksIncarnations;
    private Poll poll;
    private Phase phase = Phase.VOTING;
    private @Nullable NodeId dissenter;
    private long incarnationsDigest;

    /// The parameters of a round.
    ///
    /// @param voters the nodes that vote: the replicas, and any node that may store data for them
    /// @param requiredVotes the number of yes votes that are required
    record Plan(PurgeSubject subject, PartitionMap.ReplicaSet replicas, List<NodeId> voters, int requiredVotes) {}

    PurgeRound(Plan plan, PurgeSettings settings, long correlation) {
        this.subject = plan.subject();
        this.replicas = plan.replicas();
        this.settings = settings;
        this.correlation = correlation;
        this.checksIncarnations = settings.safeguards().has(Safeguard.VOTES_OF_SAME_INCARNATIONS);
        this.poll = newPoll(plan.voters(), plan.requiredVotes());
    }

    private Poll newPoll(List<NodeId> nodes, int requiredVotes) {
        return new Poll(
                nodes,
                requiredVotes,
                RetryPolicy.fixedInterval(settings.requestTimeoutMillis(), settings.attemptsMax()));
    }

    void send(Now now, Outputs<?> out) {
        poll.send(request(), now, out);
    }

    private ReplicaRequest request() {
        Routing routing =
                // Each phase has its own correlation id, so that a late vote is not taken for a confirmation.
                new Routing(correlation + (phase == Phase.VOTING ? 0 : 1), subject.partition(), replicas.epoch());
        return phase == Phase.VOTING ? subject.voteRequest(routing) : subject.executeRequest(routing);
    }

    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<?> out) {
        if (isDone() || reply.correlation() != request().routing().correlation() || !poll.includes(from)) {
            return;
        }
        switch (reply) {
            case ReplicaReply.PurgeVoted voted when phase == Phase.VOTING -> voted(from, voted, now, out);
            case ReplicaReply.Stored _
            when phase == Phase.PURGING -> {
                poll.agree(from);
                phase = poll.hasQuorum() ? Phase.PURGED : phase;
            }
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _ -> failWithDissenter(from);
            case ReplicaReply.PurgeVoted _, ReplicaReply.Stored _ -> {}
            case ReplicaReply.OfWrite _, ReplicaReply.OfRead _, ReplicaReply.OfScan _ -> {}
        }
    }

    /// Handles a vote. All votes must report the same incarnations of the replicas, because a node may have voted
    /// and then lost its data. Any replica with which that node has compared its data since then knows its new
    /// incarnation. Any other replica still holds the delete, which the node will fetch from it.
    private void voted(NodeId from, ReplicaReply.PurgeVoted voted, Now now, Outputs<?> out) {
        // The first vote sets the value that all later votes must match.
        incarnationsDigest = poll.agreed() == 0 ? voted.incarnations() : incarnationsDigest;
        boolean incarnationsMatch =
                incarnationsDigest == voted.incarnations() && incarnationsDigest != ClusterState.UNKNOWN;
        poll.agree(from);
        if (!voted.agrees()) {
            failWithDissenter(from);
        } else if (checksIncarnations && !incarnationsMatch) {
            phase = Phase.FAILED;
        } else if (poll.hasQuorum()) {
            phase = Phase.PURGING;
            poll = newPoll(replicas.nodes(), replicas.nodes().size());
            send(now, out);
        }
    }

    private void failWithDissenter(NodeId from) {
        phase = Phase.FAILED;
        dissenter = from;
    }

    void tick(Now now, Outputs<?> out) {
        if (!isDone() && poll.tick(now)) {
            send(now, out);
        } else if (!isDone() && poll.isOver()) {
            phase = Phase.FAILED;
        }
    }

    PurgeSubject subject() {
        return subject;
    }

    boolean isDone() {
        return phase == Phase.PURGED || phase == Phase.FAILED;
    }

    /// Returns the node that voted no or rejected a request, or null if there is none.
    @Nullable
    NodeId dissenter() {
        return dissenter;
    }

    boolean isPurged() {
        return phase == Phase.PURGED;
    }
}
