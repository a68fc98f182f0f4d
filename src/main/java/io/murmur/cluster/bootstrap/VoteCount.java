package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Counts the replies for the node that forms the cluster. Only the current round counts, because an earlier reply
/// may come from a data directory that no longer exists.
final class VoteCount {

    private final Introduction self;
    private final ClusterTerms terms;
    private final Safeguards safeguards;

    VoteCount(Introduction self, ClusterTerms terms, Safeguards safeguards) {
        this.self = self;
        this.terms = terms;
        this.safeguards = safeguards;
    }

    /// Returns this node and the nodes that replied "blank".
    ///
    /// @param isStrict false to also count data directories that have voted
    List<FormedCluster.Member> blankMembers(PeerAnswers answers, boolean isStrict) {
        return selfAndPeersMatching(
                answers,
                phase -> phase instanceof BootstrapPhase.Blank || (!isStrict && phase instanceof BootstrapPhase.Voted));
    }

    /// Returns this node and the nodes that replied that their vote for `proposal` is durable.
    List<FormedCluster.Member> voters(PeerAnswers answers, Proposal proposal) {
        return selfAndPeersMatching(
                answers, phase -> phase instanceof BootstrapPhase.Voted(var voted, _) && voted.equals(proposal));
    }

    private List<FormedCluster.Member> selfAndPeersMatching(PeerAnswers answers, Predicate<BootstrapPhase> isCounted) {
        List<FormedCluster.Member> counted = new ArrayList<>();
        counted.add(new FormedCluster.Member(self.name(), self.node()));
        for (String name : terms.members()) {
            PeerAnswers.PeerReply heard = answers.inCurrentRound(name);
            if (heard != null && isCounted.test(heard.phase())) {
                counted.add(new FormedCluster.Member(name, heard.peer().node()));
            }
        }
        return counted;
    }

    /// Returns whether `counted` contains every configured member. A majority is not enough: it could form a second
    /// cluster while other nodes still belong to the first.
    boolean hasAll(List<FormedCluster.Member> counted) {
        int memberCount = terms.members().size();
        // Only tests switch the safeguard off, to show that a majority is unsafe.
        return counted.size() == memberCount
                || (!safeguards.has(Safeguard.FORMATION_NEEDS_ALL)
                        && counted.size() > memberCount / 2
                        && counted.size() >= terms.replicas());
    }
}
