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
    private final @Nullable String conflict;
    private final List<String> peerConflicts;

    BootstrapView(Introduction self, ClusterTerms terms, BootstrapState state, Safeguards safeguards) {
        this.self = self;
        this.terms = terms;
        this.state = state;
        this.conflict = conflict();
        this.peerConflicts = BootstrapConflicts.of(self, terms, state, safeguards);
    }

    /// Returns whether this node has no cluster yet, and its own data directory and configuration are valid.
    boolean isForming() {
        return conflict == null && !(state.phase() instanceof BootstrapPhase.Member);
    }

    /// Returns whether no conflict prevents the next step.
    boolean isClear() {
        return conflict == null && peerConflicts.isEmpty();
    }

    /// Returns whether the record belongs to this data directory and this node name. A file copied from another node
    /// does not.
    static boolean isOwn(BootstrapRecord record, Introduction self) {
        return record.node().equals(self.node()) && record.name().equals(self.name());
    }

    /// Returns the problem with the node's own data directory or configuration, or null if there is none.
    private @Nullable String conflict() {
        BootstrapRecord record = state.record();
        if (!isOwn(record, self)) {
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
        // After the first epoch, members may have been replaced, so the configured names prove nothing.
        if (formed.epoch() > 1) {
            return formed.nameOf(self.node()) == null ? BootstrapStatus.outside(self.node(), formed) : null;
        }
        List<String> others = formed.members().stream()
                .map(FormedCluster.Member::name)
                .filter(name -> !name.equals(self.name()))
                .toList();
        return others.isEmpty() || others.stream().anyMatch(terms.nodes()::contains)
                ? null
                : "murmur.cluster.nodes is " + terms.nodes()
                        + ", but the data directory of this node belongs to cluster "
                        + formed.cluster() + ", whose other members are " + others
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
        if (!isOwn(state.record(), self) || !self.node().equals(formed.idOf(self.name()))) {
            return false;
        }
        // A former member may enter only a later epoch of the cluster that it has left.
        return state.phase() instanceof BootstrapPhase.Member(var last)
                ? last.cluster().equals(formed.cluster())
                        && last.epoch() < formed.epoch()
                        && last.nameOf(self.node()) == null
                : BootstrapConflicts.mayJoin(state.phase(), formed);
    }

    /// Returns a cluster from this round's replies that contains this data directory and that the node may join, or
    /// null if there is none.
    @Nullable
    FormedCluster clusterToJoin() {
        for (PeerAnswers.Heard heard : state.answers().heard().values()) {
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
        for (PeerAnswers.Heard heard : state.answers().heard().values()) {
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
        if (conflict != null) {
            return new BootstrapStatus.Refused(List.of(conflict));
        }
        return switch (state.phase()) {
            case BootstrapPhase.Member(var formed) -> new BootstrapStatus.Member(formed);
            case BootstrapPhase.Barred(var cluster, var missing) ->
                refused(isKnownAsLost(missing) ? null : BootstrapConflicts.missing(self, cluster, missing));
            case BootstrapPhase.Proposed(var proposal, _) ->
                peerConflicts.isEmpty()
                        ? new BootstrapStatus.Voting(proposal.cluster(), self.name(), withoutVote(proposal))
                        : refused(null);
            case BootstrapPhase.Voted(var proposal, _) ->
                peerConflicts.isEmpty()
                        ? new BootstrapStatus.Voting(
                                proposal.cluster(), proposal.proposer(), List.of(proposal.proposer()))
                        : refused(null);
            case BootstrapPhase.Blank _ ->
                peerConflicts.isEmpty() ? new BootstrapStatus.WaitingFor(silent()) : refused(null);
        };
    }

    /// Returns whether an operator has already declared the data directory `node` lost. In that case the other
    /// conflict messages already say what to do next.
    private boolean isKnownAsLost(NodeId node) {
        return !peerConflicts.isEmpty()
                && state.answers().heard().values().stream()
                        .anyMatch(heard -> heard.phase() instanceof BootstrapPhase.Member(var formed)
                                && formed.lostNodes().contains(node));
    }

    /// Returns the status for the current conflicts. A reason that several nodes cause is listed once.
    private BootstrapStatus refused(@Nullable String first) {
        SequencedSet<String> reasons = new LinkedHashSet<>(peerConflicts);
        if (first != null) {
            reasons.addFirst(first);
        }
        return new BootstrapStatus.Refused(List.copyOf(reasons));
    }

    private List<String> withoutVote(Object proposal) {
        return others().stream()
                .filter(name -> {
                    PeerAnswers.Heard heard = state.answers().heard().get(name);
                    return heard == null
                            || !(heard.phase() instanceof BootstrapPhase.Voted(var voted, _))
                            || !voted.equals(proposal);
                })
                .toList();
    }

    /// Returns the nodes that have not replied recently. If all have replied, returns the proposer, which must take
    /// the next step.
    private List<String> silent() {
        List<String> silent = others().stream()
                .filter(name -> !state.answers().heard().containsKey(name))
                .toList();
        return !silent.isEmpty() || terms.proposer().equals(self.name()) ? silent : List.of(terms.proposer());
    }

    private List<String> others() {
        return terms.members().stream()
                .filter(name -> !name.equals(self.name()))
                .toList();
    }
}
