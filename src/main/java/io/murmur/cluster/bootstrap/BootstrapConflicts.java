package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the conflicts that prevent a node without a cluster from taking its next bootstrap step.
///
/// The conflicts follow from the replies of other nodes in the current and the previous round. Each conflict is a
/// message for the operator that says what is wrong, where, and what to do. An instance is used for one decision.
final class BootstrapConflicts {

    private final Introduction self;
    private final ClusterTerms terms;
    private final BootstrapState state;
    private final boolean remembersVotes;
    private final List<String> reasons = new ArrayList<>();

    private BootstrapConflicts(Introduction self, ClusterTerms terms, BootstrapState state, Safeguards safeguards) {
        this.self = self;
        this.terms = terms;
        this.state = state;
        this.remembersVotes = safeguards.has(Safeguard.BLANK_DOES_NOT_VOTE_IN_FORMED);
    }

    static List<String> find(Introduction self, ClusterTerms terms, BootstrapState state, Safeguards safeguards) {
        BootstrapConflicts conflicts = new BootstrapConflicts(self, terms, state, safeguards);
        conflicts.checkAll();
        return conflicts.reasons;
    }

    private void checkAll() {
        checkOwnVote();
        checkUniqueIds();
        state.answers().rivals().forEach(this::checkRival);
        state.answers().heard().forEach(this::checkPeer);
        Proposal ownProposal = ownProposal();
        if (ownProposal != null && remembersVotes) {
            checkProposerExists("this node", ownProposal);
        }
    }

    /// Checks the configuration against this node's own vote. The node may still join the cluster that it voted for,
    /// and the settings of that cluster were fixed at the time of the vote.
    private void checkOwnVote() {
        switch (state.phase()) {
            case BootstrapPhase.Proposed(_, var agreedTerms) ->
                addIfPresent(terms.differenceTo(agreedTerms, "in what this node proposed"));
            case BootstrapPhase.Voted(_, var agreedTerms) ->
                addIfPresent(terms.differenceTo(agreedTerms, "in what this node voted for"));
            case BootstrapPhase.Blank _, BootstrapPhase.Barred _, BootstrapPhase.Member _ -> {}
        }
    }

    private void checkUniqueIds() {
        TreeMap<NodeId, String> namesById = new TreeMap<>();
        namesById.put(self.node(), self.name());
        for (PeerAnswers.PeerReply heard : state.answers().heard().values()) {
            Introduction peer = heard.peer();
            String otherName = namesById.putIfAbsent(peer.node(), peer.name());
            if (otherName != null && !otherName.equals(peer.name())) {
                reasons.add("nodes " + otherName + " and " + peer.name() + " have the same id " + peer.node()
                        + ": the data directory of one is a copy of the other's; empty the copy");
            }
        }
    }

    private void checkRival(String name, PeerAnswers.Rival rival) {
        reasons.add("two nodes have the name " + name + ", one of them with the id " + rival.node()
                + "; murmur.node.name must be different on every node");
    }

    private void checkPeer(String name, PeerAnswers.PeerReply heard) {
        Introduction peer = heard.peer();
        if (!peer.name().equals(name)) {
            reasons.add("the address of node " + name + " in murmur.cluster.nodes leads to node " + peer.name()
                    + " (id " + peer.node() + "); correct the address, or murmur.node.name there");
            return;
        }
        // The settings and the vote of a node that the cluster is formed without do not matter.
        boolean isFounder = !terms.leftOut().contains(name);
        String difference = isFounder ? terms.differenceTo(heard.terms(), "on node " + name) : null;
        switch (heard.phase()) {
            case BootstrapPhase.Blank _ -> addIfPresent(difference);
            case BootstrapPhase.Proposed(var proposal, var agreedTerms) ->
                checkVote(
                        name,
                        proposal,
                        isFounder,
                        difference != null ? difference : differenceToVotedTerms(name, agreedTerms));
            case BootstrapPhase.Voted(var proposal, var agreedTerms) ->
                checkVote(
                        name,
                        proposal,
                        isFounder,
                        difference != null ? difference : differenceToVotedTerms(name, agreedTerms));
            case BootstrapPhase.Barred(var cluster, var missing) -> checkBarred(name, cluster, missing);
            case BootstrapPhase.Member(var formed) -> checkCluster(name, formed);
        }
    }

    private @Nullable String differenceToVotedTerms(String name, ClusterTerms agreedTerms) {
        return terms.differenceTo(agreedTerms, "in what node " + name + " voted for");
    }

    private void addIfPresent(@Nullable String reason) {
        if (reason != null) {
            reasons.add(reason);
        }
    }

    private void checkVote(String name, Proposal proposal, boolean isFounder, @Nullable String difference) {
        if (isFounder) {
            addIfPresent(difference);
        }
        if (isFounder && difference == null && remembersVotes) {
            checkProposerExists("node " + name, proposal);
            checkProposal(name, proposal);
        }
    }

    /// Checks that the data directory that proposed the cluster still exists.
    private void checkProposerExists(String voter, Proposal proposal) {
        // Null if the proposer has not replied recently, so that nothing can be said about it.
        NodeId currentProposerId =
                proposal.proposer().equals(self.name()) ? self.node() : reportedIdOf(proposal.proposer());
        if (currentProposerId != null && !currentProposerId.equals(proposal.proposerId())) {
            reasons.add(voter + " has voted for " + proposal + ", but the data directory of " + proposal.proposer()
                    + " now has the id " + currentProposerId + ". Restore the data directory " + proposal.proposerId()
                    + "; if no data directory of that cluster is left anywhere, empty the data directory of " + voter);
        }
    }

    private @Nullable NodeId reportedIdOf(String name) {
        PeerAnswers.PeerReply heard = state.answers().heard().get(name);
        return heard == null || !heard.peer().name().equals(name)
                ? null
                : heard.peer().node();
    }

    private void checkProposal(String name, Proposal proposal) {
        Proposal ownProposal = ownProposal();
        // The peer has voted for a proposal that this data directory does not remember. That is possible only if a
        // data directory was replaced by an older copy.
        if (ownProposal == null && proposal.proposerId().equals(self.node())) {
            reasons.add(oldCopyMessage(name, proposal, "nothing"));
        } else if (ownProposal != null
                && ownProposal.proposerId().equals(proposal.proposerId())
                && !ownProposal.equals(proposal)) {
            reasons.add(oldCopyMessage(name, proposal, "only cluster " + ownProposal.cluster()));
        }
    }

    private static String oldCopyMessage(String name, Proposal proposal, String known) {
        return "node " + name + " has voted for " + proposal + ", of which this data directory knows " + known
                + ": a data directory was rolled back; restore the newer one";
    }

    private @Nullable Proposal ownProposal() {
        return switch (state.phase()) {
            case BootstrapPhase.Proposed(var proposal, _) -> proposal;
            case BootstrapPhase.Voted(var proposal, _) -> proposal;
            case BootstrapPhase.Blank _, BootstrapPhase.Barred _, BootstrapPhase.Member _ -> null;
        };
    }

    private void checkBarred(String name, ClusterId cluster, NodeId missing) {
        if (remembersVotes) {
            reasons.add("node " + name + " has a blank data directory but has seen cluster"
                    + " " + cluster + ", in which " + name
                    + " has the id " + missing
                    + "; start the nodes of that cluster. If it is permanently lost, empty the data"
                    + " directory of " + name + " again");
        }
    }

    private void checkCluster(String name, FormedCluster formed) {
        // The id that the peer's cluster has for this node's name, or null if no member has that name.
        NodeId known = formed.idOf(self.name());
        if (known == null
                && formed.lost().stream().anyMatch(lost -> lost.replacement().equals(self.name()))) {
            reasons.add("cluster " + formed.cluster() + " has yet to admit node " + self.name()
                    + " in place of a lost one; the node asks to join automatically");
        } else if (known == null && !terms.nodes().contains(name)) {
            reasons.add("node " + self.name() + " was removed from cluster " + formed.cluster() + " as lost. To let it"
                    + " join again, name a member in murmur.cluster.nodes instead of this node, and set"
                    + " murmur.cluster.join-token. To start a new cluster, use another murmur.node.name and an empty"
                    + " data directory");
        } else if (known == null) {
            reasons.add("node " + name + " belongs to cluster " + formed.cluster() + ", which does not know node "
                    + self.name()
                    + ". To let this node join, give it murmur.cluster.join-token; if it belongs to another cluster,"
                    + " correct its murmur.cluster.nodes");
        } else if (!known.equals(self.node())) {
            reasons.add(missing(self, formed.cluster(), known));
        } else if (!mayJoin(state.phase(), formed)) {
            reasons.add("cluster " + formed.cluster() + " of node " + name
                    + " has this data directory as a member, but the data directory has voted for another"
                    + " cluster: it was rolled back; restore the newer one");
        }
    }

    /// Returns whether a data directory in `phase` may join `formed`. After a vote, it can join only the cluster that
    /// it voted for.
    static boolean mayJoin(BootstrapPhase phase, FormedCluster formed) {
        return switch (phase) {
            case BootstrapPhase.Proposed(var proposal, _) ->
                proposal.cluster().equals(formed.cluster());
            case BootstrapPhase.Voted(var proposal, _) -> proposal.cluster().equals(formed.cluster());
            case BootstrapPhase.Blank _, BootstrapPhase.Barred _ -> true;
            case BootstrapPhase.Member _ -> false;
        };
    }

    /// Returns the error message for a new data directory whose node name already belongs to a member of `cluster`.
    static String missing(Introduction self, ClusterId cluster, NodeId missing) {
        return "this data directory is blank and has the id " + self.node() + ", but in cluster " + cluster + " node "
                + self.name() + " has the id " + missing
                + ". This node holds no replicas in that cluster and does not serve: restore the data"
                + " directory " + missing
                + ", or a copy of it. If both are permanently lost, murmur plan replace " + self.name()
                + " gives its replicas to this one; if most disks are lost, name the nodes that are left in murmur"
                + " recover";
    }
}
