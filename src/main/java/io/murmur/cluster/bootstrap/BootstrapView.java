package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Evaluates a node's bootstrap record together with the replies of other nodes: whether the node may proceed, which
/// cluster it can join, and which status it reports. An instance is used for one decision.
final class BootstrapView {

    private final Introduction self;
    private final ClusterTerms terms;
    private final BootstrapState state;
    private final Safeguards safeguards;
    private final @Nullable String localConflict;

    BootstrapView(Introduction self, ClusterTerms terms, BootstrapState state, Safeguards safeguards) {
        this.self = self;
        this.terms = terms;
        this.state = state;
        this.safeguards = safeguards;
        this.localConflict = localConflict();
    }

    /// Returns whether this node has no cluster yet, and its own data directory and configuration are valid.
    boolean isForming() {
        return localConflict == null && !(state.phase() instanceof BootstrapPhase.Member);
    }

    /// Returns whether no conflict prevents the next step.
    boolean isFreeOfConflicts() {
        return localConflict == null && peerConflicts().isEmpty();
    }

    /// Returns the conflicts with other nodes. They are computed on demand, because most decisions do not need them.
    private List<String> peerConflicts() {
        return BootstrapConflicts.find(self, terms, state, safeguards);
    }

    /// Returns whether the record belongs to this data directory and this node name. A file copied from another node
    /// does not.
    static boolean belongsTo(BootstrapRecord record, Introduction self) {
        return record.node().equals(self.node()) && record.name().equals(self.name());
    }

    /// Returns the problem with the node's own data directory or configuration, or null if there is none.
    private @Nullable String localConflict() {
        BootstrapRecord record = state.record();
        if (!belongsTo(record, self)) {
            return "the bootstrap record of this data directory belongs to node"
                    + " " + record.name() + " with id " + record.node()
                    + ", but murmur.node.name is " + self.name() + " and the data directory's id is " + self.node()
                    + "; use this data directory only for its own node, or correct the name";
        }
        return switch (record.phase()) {
            case BootstrapPhase.Member(var formed) -> conflictWith(formed);
            case BootstrapPhase.Proposed _, BootstrapPhase.Voted _ -> null;
            case BootstrapPhase.Blank _, BootstrapPhase.Barred _ -> configurationError();
        };
    }

    /// Checks the configuration of a member. A cluster keeps the settings with which it was formed, even if the
    /// configuration changes later. However, a configuration that names none of the other members belongs to
    /// another cluster.
    private @Nullable String conflictWith(FormedCluster formed) {
        // After an operator's change, members may have been replaced, so the configured names prove nothing.
        if (!formed.isAsFormed()) {
            return formed.nameOf(self.node()) == null ? BootstrapStatus.formerMemberMessage(self.node(), formed) : null;
        }
        List<String> otherMembers = formed.members().stream()
                .map(FormedCluster.Member::name)
                .filter(name -> !name.equals(self.name()))
                .toList();
        return otherMembers.isEmpty() || otherMembers.stream().anyMatch(terms.nodes()::contains)
                ? null
                : "murmur.cluster.nodes is " + terms.nodes()
                        + ", but the data directory of this node belongs to cluster "
                        + formed.cluster() + ", whose other members are " + otherMembers
                        + "; name them, or give this node the data directory that belongs to its configuration";
    }

    private @Nullable String configurationError() {
        if (!terms.nodes().contains(self.name())) {
            return "murmur.node.name is " + self.name() + ", which is not among murmur.cluster.nodes: " + terms.nodes();
        } else if (terms.leftOut().contains(self.name())) {
            return "murmur.cluster.dangerously-form-without names " + self.name()
                    + " itself; the setting is meant for the remaining nodes";
        }
        return null;
    }

    /// Returns whether this node may become a member of a running cluster that has admitted it.
    boolean mayEnter(FormedCluster formed) {
        if (!belongsTo(state.record(), self) || !self.node().equals(formed.idOf(self.name()))) {
            return false;
        }
        // A former member may enter only a later epoch of the cluster that it has left.
        return state.phase() instanceof BootstrapPhase.Member(var previousEpoch)
                ? previousEpoch.cluster().equals(formed.cluster())
                        && previousEpoch.epoch() < formed.epoch()
                        && previousEpoch.nameOf(self.node()) == null
                : BootstrapConflicts.mayJoin(state.phase(), formed);
    }

    /// Returns a cluster from this round's replies that contains this data directory and that the node may join, or
    /// null if there is none.
    @Nullable
    FormedCluster clusterToJoin() {
        for (PeerAnswers.PeerReply heard : state.answers().heard().values()) {
            if (heard.round() == state.answers().round()
                    && heard.phase() instanceof BootstrapPhase.Member(var formed)
                    && self.node().equals(formed.idOf(self.name()))
                    && BootstrapConflicts.mayJoin(state.phase(), formed)) {
                return formed;
            }
        }
        return null;
    }

    /// Returns a cluster from this round's replies in which another data directory has this node's name, or null if
    /// there is none.
    ///
    /// If the reply came from a caller (a node that the configuration does not name), that other data directory may
    /// be one that was declared lost. Callers are not polled at each start, so this node must remember the cluster.
    @Nullable
    FormedCluster clusterExpectingOtherDirectory() {
        for (PeerAnswers.PeerReply heard : state.answers().heard().values()) {
            if (heard.round() == state.answers().round()
                    && heard.phase() instanceof BootstrapPhase.Member(var formed)
                    && (formed.idOf(self.name()) != null
                            || !terms.nodes().contains(heard.peer().name()))
                    && !self.node().equals(formed.idOf(self.name()))) {
                return formed;
            }
        }
        return null;
    }

    BootstrapStatus status() {
        if (localConflict != null) {
            return new BootstrapStatus.Refused(List.of(localConflict));
        }
        return switch (state.phase()) {
            case BootstrapPhase.Member(var formed) -> new BootstrapStatus.Member(formed);
            case BootstrapPhase.Barred(var cluster, var missing) ->
                refused(isKnownAsLost(missing) ? null : BootstrapConflicts.missing(self, cluster, missing));
            case BootstrapPhase.Proposed(var proposal, _) ->
                peerConflicts().isEmpty()
                        ? new BootstrapStatus.Voting(proposal.cluster(), self.name(), namesWithoutVote(proposal))
                        : refused(null);
            case BootstrapPhase.Voted(var proposal, _) ->
                peerConflicts().isEmpty()
                        ? new BootstrapStatus.Voting(
                                proposal.cluster(), proposal.proposer(), List.of(proposal.proposer()))
                        : refused(null);
            case BootstrapPhase.Blank _ ->
                peerConflicts().isEmpty() ? new BootstrapStatus.WaitingFor(awaitedNames()) : refused(null);
        };
    }

    /// Returns whether an operator has already declared the data directory `node` lost. In that case the other
    /// conflict messages already say what to do next.
    private boolean isKnownAsLost(NodeId node) {
        return !peerConflicts().isEmpty()
                && state.answers().heard().values().stream()
                        .anyMatch(heard -> heard.phase() instanceof BootstrapPhase.Member(var formed)
                                && formed.lostNodes().contains(node));
    }

    /// Returns the status for the current conflicts. A reason that several nodes cause is listed once.
    private BootstrapStatus refused(@Nullable String firstReason) {
        SequencedSet<String> reasons = new LinkedHashSet<>(peerConflicts());
        if (firstReason != null) {
            reasons.addFirst(firstReason);
        }
        return new BootstrapStatus.Refused(List.copyOf(reasons));
    }

    private List<String> namesWithoutVote(Object proposal) {
        return otherMembers().stream()
                .filter(name -> {
                    PeerAnswers.PeerReply heard = state.answers().heard().get(name);
                    return heard == null
                            || !(heard.phase() instanceof BootstrapPhase.Voted(var votedProposal, _))
                            || !votedProposal.equals(proposal);
                })
                .toList();
    }

    /// Returns the nodes that have not replied recently. If all have replied, returns the proposer, which must take
    /// the next step.
    private List<String> awaitedNames() {
        List<String> awaitedNames = otherMembers().stream()
                .filter(name -> !state.answers().heard().containsKey(name))
                .toList();
        return !awaitedNames.isEmpty() || terms.proposer().equals(self.name())
                ? awaitedNames
                : List.of(terms.proposer());
    }

    private List<String> otherMembers() {
        return terms.members().stream()
                .filter(name -> !name.equals(self.name()))
                .toList();
    }
}
