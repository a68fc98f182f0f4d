package io.murmur.leaderless.purge;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One attempt to purge deleted keys, or to declare a range of lost events void.
///
/// The round has two phases. First it asks all voters to vote. Once enough have voted yes, it tells all replicas to
/// execute the purge, and succeeds when all have done so. In either phase the round fails if a node does not reply,
/// rejects the request, or holds other data than this node.
///
/// The voters judge each key of a batch separately. The second phase then has only the keys for which all have voted.
///
/// Between the phases, the [FallbackNodes] vote on the keys of sloppy namespaces. If a fallback node does not reply
/// or rejects the request, these keys are kept, and the other keys are still purged.
final class PurgeRound {

    /// The number of correlation ids that a round uses: one for each phase.
    static final int PHASES = 2;

    private enum Phase {
        VOTING,
        ASKING_FALLBACKS,
        PURGING,
        PURGED,
        FAILED
    }

    private final PurgeSubject subject;
    private final PartitionMap.ReplicaSet replicas;
    private final FallbackNodes fallbacks;
    private final LinkedClusters linked;
    private final PurgeSettings settings;
    private final long correlation;
    private final boolean checksIncarnations;
    private final NodeId self;
    /// The combined votes on the keys of a batch. The list ends at the first key that a voter has not examined.
    private final List<KeyVote> votes;
    /// The contexts of the keys of a batch, from this node's replica. Empty while a member runs 0.7.
    private List<VersionVector> contexts = List.of();

    /// The part of the subject that the replicas execute.
    private PurgeSubject agreed;
    private Poll poll;
    private Phase phase = Phase.VOTING;
    private @Nullable NodeId dissenter;
    private long incarnationsDigest;

    /// The parameters of a round.
    ///
    /// @param voters the nodes that vote: the replicas, and any node that may store data for them
    /// @param requiredVotes the number of yes votes that are required
    /// @param linked the linked clusters, whose replicas execute the purge too
    record Plan(
            PurgeSubject subject,
            PartitionMap.ReplicaSet replicas,
            List<NodeId> voters,
            int requiredVotes,
            FallbackNodes fallbacks,
            LinkedClusters linked) {}

    PurgeRound(NodeId self, Plan plan, PurgeSettings settings, long correlation) {
        this.self = self;
        this.subject = plan.subject();
        this.agreed = subject;
        this.votes = new ArrayList<>(Collections.nCopies(subject.size(), KeyVote.AGREES));
        this.replicas = plan.replicas();
        this.fallbacks = plan.fallbacks();
        this.linked = plan.linked();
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
        poll.send(request(replicas.epoch()), now, (to, request, timeoutMillis) -> {
            // Each cluster numbers the epochs of its partitions by itself.
            ClusterState other = linked.stateOf(to);
            out.send(to, other == null ? request : request(other.epochOf(subject.partition())), timeoutMillis);
        });
    }

    /// Ends the round if the set of linked clusters has changed. Its voters were chosen from the old set.
    void follow(LinkedClusters current) {
        if (!isDone()
                && !current.ids().equals(linked.ids())
                && settings.safeguards().has(Safeguard.VOTES_OF_SAME_LINKS)) {
            phase = Phase.FAILED;
        }
    }

    private ReplicaRequest request(long epoch) {
        Routing routing =
                // Each phase has its own correlation id, so that a late vote is not taken for a confirmation.
                new Routing(correlation + (phase == Phase.PURGING ? 1 : 0), subject.partition(), epoch);
        if (phase == Phase.ASKING_FALLBACKS && !contexts.isEmpty()) {
            return new ReplicaRequest.FallbackVote(routing, subject.keys(), agreedHistory());
        }
        return phase == Phase.PURGING ? agreed.executeRequest(routing) : subject.voteRequest(routing);
    }

    /// Returns the events up to the contexts of the agreed sloppy keys. Each replica has voted that it has them.
    private PartitionClock agreedHistory() {
        PartitionClock history = new PartitionClock();
        for (int i = 0; i < votes.size(); i++) {
            VersionVector context = contexts.get(i);
            boolean isAgreed = votes.get(i) == KeyVote.AGREES
                    && fallbacks.mayHold(subject.keys().get(i).key());
            for (int writer = 0; isAgreed && writer < context.size(); writer++) {
                history.addRange(context.actorAt(writer), 1, context.counterAt(writer));
            }
        }
        return history;
    }

    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<?> out) {
        if (isDone()
                || reply.correlation() != request(replicas.epoch()).routing().correlation()
                || !poll.includes(from)) {
            return;
        }
        if (phase == Phase.ASKING_FALLBACKS) {
            onFallbackReply(from, reply, now, out);
            return;
        }
        switch (reply) {
            case ReplicaReply.PurgeVoted(_, var agrees, var incarnations)
            when phase == Phase.VOTING -> voted(from, agrees, incarnations, now, out);
            case ReplicaReply.PurgeBatchVoted(_, var keyVotes, var incarnations, var keyContexts)
            when phase == Phase.VOTING && subject instanceof PurgeSubject.DeadKeys batch -> {
                contexts = from.equals(self) ? keyContexts : contexts;
                combine(from, keyVotes);
                agreed = agreedPartOf(batch);
                voted(from, true, incarnations, now, out);
            }
            case ReplicaReply.Stored _
            when phase == Phase.PURGING -> {
                poll.agree(from);
                phase = poll.hasQuorum() ? Phase.PURGED : phase;
            }
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _ -> failWithDissenter(from);
            case ReplicaReply.OfPurge _, ReplicaReply.Stored _ -> {}
            case ReplicaReply.OfWrite _, ReplicaReply.OfRead _, ReplicaReply.OfScan _, ReplicaReply.OfRun _ -> {}
        }
    }

    /// Adds the votes of one replica. An `OBSOLETE` vote drops a key only if it comes from this node's own replica,
    /// which will report the key again after its next delete. From another replica, it counts as `NOT_YET`.
    private void combine(NodeId from, List<KeyVote> keyVotes) {
        votes.subList(Math.min(keyVotes.size(), votes.size()), votes.size()).clear();
        for (int i = 0; i < votes.size(); i++) {
            KeyVote vote = keyVotes.get(i);
            if (vote == KeyVote.OBSOLETE && from.equals(self)) {
                votes.set(i, KeyVote.OBSOLETE);
            } else if (vote != KeyVote.AGREES && votes.get(i) == KeyVote.AGREES) {
                votes.set(i, KeyVote.NOT_YET);
            }
        }
    }

    private PurgeSubject agreedPartOf(PurgeSubject.DeadKeys batch) {
        List<DeletedKey> keys = new ArrayList<>(votes.size());
        for (int i = 0; i < votes.size(); i++) {
            if (votes.get(i) == KeyVote.AGREES) {
                keys.add(batch.keys().get(i));
            }
        }
        return new PurgeSubject.DeadKeys(batch.partition(), keys);
    }

    /// Handles a vote. All votes must report the same incarnations of the replicas, because a node may have voted
    /// and then lost its data. Any replica with which that node has compared its data since then knows its new
    /// incarnation. Any other replica still holds the delete, which the node will fetch from it.
    private void voted(NodeId from, boolean agrees, long incarnations, Now now, Outputs<?> out) {
        // The first vote sets the value that all later votes must match.
        incarnationsDigest = poll.agreed() == 0 ? incarnations : incarnationsDigest;
        boolean incarnationsMatch = incarnationsDigest == incarnations && incarnationsDigest != ClusterState.UNKNOWN;
        poll.agree(from);
        if (!agrees) {
            failWithDissenter(from);
        } else if (checksIncarnations && !incarnationsMatch) {
            phase = Phase.FAILED;
        } else if (poll.hasQuorum()) {
            askFallbacks(now, out);
        }
    }

    /// Asks the fallback nodes to vote if they may hold an agreed key, and otherwise starts the purge. They vote
    /// after the replicas, because by then no replica can send them a deleted value any more.
    private void askFallbacks(Now now, Outputs<?> out) {
        if (agreed.keys().stream().noneMatch(key -> fallbacks.mayHold(key.key()))) {
            purge(now, out);
        } else if (!fallbacks.areReachable()) {
            keepSloppyKeys(List.of());
            purge(now, out);
        } else {
            phase = Phase.ASKING_FALLBACKS;
            poll = newPoll(fallbacks.nodes(), fallbacks.nodes().size());
            send(now, out);
        }
    }

    private void onFallbackReply(NodeId from, ReplicaReply reply, Now now, Outputs<?> out) {
        if (reply instanceof ReplicaReply.PurgeBatchVoted(_, var keyVotes, _, _)) {
            keepSloppyKeys(keyVotes);
        } else if (reply instanceof ReplicaReply.PurgeVoted(_, var agrees, _)) {
            keepSloppyKeys(List.of(agrees ? KeyVote.AGREES : KeyVote.NOT_YET));
        } else if (!(reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.NOT_AN_OWNER)) {
            // Any other reply keeps the sloppy keys. `NOT_AN_OWNER` is exempt: it comes from a release in which
            // fallback nodes do not vote, and must not block purges during an upgrade.
            keepSloppyKeys(List.of());
        }
        poll.agree(from);
        if (poll.hasQuorum()) {
            purge(now, out);
        }
    }

    /// Takes the sloppy keys out of the round, except those to which a fallback node has agreed in `keyVotes`.
    private void keepSloppyKeys(List<KeyVote> keyVotes) {
        for (int i = 0; i < votes.size(); i++) {
            boolean isAbsent = i < keyVotes.size() && keyVotes.get(i) == KeyVote.AGREES;
            if (!isAbsent
                    && votes.get(i) == KeyVote.AGREES
                    && fallbacks.mayHold(subject.keys().get(i).key())) {
                votes.set(i, KeyVote.NOT_YET);
            }
        }
        agreed = subject instanceof PurgeSubject.DeadKeys batch ? agreedPartOf(batch) : subject;
    }

    private void purge(Now now, Outputs<?> out) {
        if (votes.contains(KeyVote.AGREES)) {
            phase = Phase.PURGING;
            List<NodeId> all = new ArrayList<>(replicas.nodes());
            all.addAll(linked.replicasOf(subject.partition()).keySet());
            poll = newPoll(all, all.size());
            send(now, out);
        } else {
            phase = Phase.FAILED;
        }
    }

    private void failWithDissenter(NodeId from) {
        phase = Phase.FAILED;
        dissenter = from;
    }

    void tick(Now now, Outputs<?> out) {
        if (!isDone() && poll.tick(now)) {
            send(now, out);
        } else if (phase == Phase.ASKING_FALLBACKS && poll.isOver()) {
            keepSloppyKeys(List.of());
            purge(now, out);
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

    /// Returns the result for each key of a finished round, up to the first key that a replica has not examined.
    /// [KeyVote#AGREES] means that the key was purged.
    List<KeyVote> results() {
        return isPurged()
                ? votes
                : votes.stream()
                        .map(vote -> vote == KeyVote.AGREES ? KeyVote.NOT_YET : vote)
                        .toList();
    }
}
