package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Decider;
import io.murmur.machine.Decision;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state machine with which a node forms a new cluster or joins an existing one. `BootstrapActor` runs it. The
/// package comment describes the protocol, and why it is safe.
///
/// The persistent phase has these transitions, each with its own event:
///
/// - Blank -> Proposed ([BootstrapEvent.ClusterProposed]): this node has the lowest name, and all other nodes replied
///   "blank" in this round.
/// - Blank -> Voted ([BootstrapEvent.VoteCast]): the node with the lowest name replied "proposed" in this round, with
///   the same [ClusterTerms].
/// - Proposed -> Member ([BootstrapEvent.ClusterFormed]): all other nodes replied in this round that they voted for
///   the proposal.
/// - Blank, Voted, Barred -> Member ([BootstrapEvent.ClusterJoined]): another node replied with a cluster that
///   contains this data directory, or a cluster has admitted this node. A node that has left a cluster and is
///   admitted again records the same event.
/// - Blank, Proposed -> Barred ([BootstrapEvent.ClusterSeen]): another node replied with a cluster that has a
///   different data directory under this node's name.
///
/// A node whose configuration names no other node cannot ask any peer. It first waits for *callers*: members of an
/// existing cluster that send it messages. It asks each caller for its cluster (see [Founders]), and treats the reply
/// like that of a configured node. If the reply arrives only after this node has formed a cluster, the decider
/// publishes [BootstrapStatus.SecondCluster]. A node that remembers having had other members waits without a limit.
///
/// Node ids are not known during the bootstrap. The receiver of a `Send` is therefore the *position* of a name in the
/// configuration ([ClusterTerms#placeholderIdOf]). The message is always a [BootstrapMessage.Request], which also
/// contains the name.
public final class BootstrapDecider
        implements Decider<BootstrapState, BootstrapCommand, BootstrapEvent, BootstrapMessage.Answer> {

    /// The receiver name in a request to a caller, whose real name is unknown. No node has this name.
    private static final String UNKNOWN_CALLER_NAME = "";

    private final Introduction self;
    private final String replyTo;
    private final ClusterTerms terms;
    private final BootstrapLimits limits;
    private final RandomGenerator random;
    private final Safeguards safeguards;

    /// Creates a decider.
    ///
    /// @param sender the identity and the reply address of this process
    /// @param terms this node's configuration
    /// @param random generates cluster ids and round numbers; must be unpredictable in production
    public BootstrapDecider(
            RequestSender sender,
            ClusterTerms terms,
            BootstrapLimits limits,
            RandomGenerator random,
            Safeguards safeguards) {
        this.self = sender.self();
        this.replyTo = sender.replyTo();
        this.terms = terms;
        this.limits = limits;
        this.random = random;
        this.safeguards = safeguards;
    }

    @Override
    public Decision<BootstrapEvent, BootstrapMessage.Answer> decide(
            BootstrapState state, BootstrapCommand command, Now now) {
        BootstrapDraft draft = new BootstrapDraft(this, state);
        switch (command) {
            case BootstrapCommand.Start(var isFormerMember) -> {
                if (isFormerMember
                        && terms.nodes().size() == 1
                        && safeguards.has(Safeguard.FORMER_MEMBER_FORMS_NO_CLUSTER)) {
                    draft.record(
                            new BootstrapEvent.CallersChanged(state.callers().certain()));
                }
                awaitCallers(draft, now);
                beginRound(draft, now, true);
            }
            case BootstrapCommand.Called(var cluster, var address) -> callBack(draft, cluster, address, now);
            case BootstrapCommand.CallRefused() -> awaitCallers(draft, now);
            case BootstrapCommand.Tick() -> {
                if (state.callers().isAwaited()
                        && now.hasReached(state.callers().untilNanos())) {
                    draft.record(
                            new BootstrapEvent.CallersChanged(state.callers().notAwaited()));
                }
                if (now.hasReached(state.answers().endsNanos())) {
                    beginRound(draft, now, false);
                }
            }
            case BootstrapCommand.RequestReceived(var correlation, var request) -> answer(draft, correlation, request);
            case BootstrapCommand.ReplyReceived(var answer) -> {
                if (answer.requestedName().equals(UNKNOWN_CALLER_NAME)) {
                    onCallerReply(draft, answer);
                } else {
                    onReply(draft, answer);
                }
            }
            case BootstrapCommand.Admitted(var formed) -> {
                if (viewOf(state).mayEnter(formed)) {
                    draft.record(new BootstrapEvent.ClusterJoined(formed));
                }
            }
        }
        if (draft.hasEvents()) {
            advance(draft);
        }
        publishStatusIfChanged(draft, state, command instanceof BootstrapCommand.Start);
        return draft.toDecision();
    }

    @Override
    public BootstrapState evolve(BootstrapState state, BootstrapEvent event) {
        return switch (event) {
            case BootstrapEvent.ClusterProposed(var proposal, var agreedTerms) ->
                state.with(new BootstrapPhase.Proposed(proposal, agreedTerms));
            case BootstrapEvent.VoteCast(var proposal, var agreedTerms) ->
                state.with(new BootstrapPhase.Voted(proposal, agreedTerms));
            case BootstrapEvent.ClusterSeen(var cluster, var missing) ->
                state.with(new BootstrapPhase.Barred(cluster, missing));
            case BootstrapEvent.ClusterFormed(var formed) -> state.with(new BootstrapPhase.Member(formed));
            case BootstrapEvent.ClusterJoined(var formed) -> state.with(new BootstrapPhase.Member(formed));
            case BootstrapEvent.CallersChanged(var callers) -> state.with(callers);
            case BootstrapEvent.RoundBegun begun -> state.with(state.answers().beginRound(begun));
            case BootstrapEvent.PeerHeard(var name, var heard) ->
                state.with(state.answers().withReply(name, heard));
            case BootstrapEvent.RivalHeard(var name, var node) ->
                state.with(state.answers().withRival(name, node));
        };
    }

    /// Returns the status of `state` that is shown to operators.
    public BootstrapStatus statusOf(BootstrapState state) {
        return viewOf(state).status();
    }

    private void publishStatusIfChanged(BootstrapDraft draft, BootstrapState previousState, boolean isForced) {
        if (isForced || draft.hasEvents()) {
            BootstrapStatus status = statusOf(draft.state());
            if (isForced || !status.equals(statusOf(previousState))) {
                draft.publishAfterDurable(status);
            }
        }
    }

    private BootstrapView viewOf(BootstrapState state) {
        return new BootstrapView(self, terms, state, safeguards);
    }

    /// Returns whether the node is still forming or joining a cluster, and therefore needs ticks.
    public boolean isForming(BootstrapState state) {
        return viewOf(state).isForming();
    }

    /// Starts a round of requests to all configured nodes, unless the bootstrap is over.
    ///
    /// @param hasNews whether the receivers should poll this node at once, because its phase may be new to them
    private void beginRound(BootstrapDraft draft, Now now, boolean hasNews) {
        if (!isForming(draft.state())) {
            return;
        }
        long roundMillis =
                Math.max(limits.roundMillisMin(), draft.state().answers().nextMillis());
        // The lowest bit is set because round 0 means that no round has begun.
        draft.record(new BootstrapEvent.RoundBegun(
                random.nextLong() | 1,
                now.nanosAfterMillis(roundMillis),
                Math.min(limits.roundMillisMax(), 2 * roundMillis)));
        sendRequestToAll(draft, hasNews);
    }

    private void sendRequestToAll(BootstrapDraft draft, boolean hasNews) {
        for (String name : terms.nodes()) {
            if (!name.equals(self.name())) {
                sendRequest(draft, name, hasNews);
            }
        }
    }

    private void sendRequest(BootstrapDraft draft, String name, boolean hasNews) {
        draft.sendAfterDurable(
                terms.placeholderIdOf(name),
                new BootstrapMessage.Request(name, self, draft.state().answers().round(), hasNews, replyTo));
    }

    /// Replies to another node's request. If the data directory belongs to another node name, no reply is sent,
    /// because the directory's earlier replies were given under that name.
    private void answer(BootstrapDraft draft, long correlation, BootstrapMessage.Request request) {
        BootstrapState state = draft.state();
        if (!BootstrapView.belongsTo(state.record(), self)) {
            return;
        }
        draft.answerNow(
                correlation, new BootstrapMessage.Answer(request.to(), self, terms, state.phase(), request.round()));
        if (viewOf(state).isForming() && state.answers().round() != 0) {
            detectRival(draft, request.from());
            if (request.hasNews() && isConfiguredPeer(request.from().name())) {
                // This request announces no news. Otherwise the two nodes would prompt each other forever.
                sendRequest(draft, request.from().name(), false);
            }
        }
    }

    private boolean isConfiguredPeer(String name) {
        return !name.equals(self.name()) && terms.nodes().contains(name);
    }

    /// Records a *rival*: a second data directory that uses the name of this node or of a peer.
    private void detectRival(BootstrapDraft draft, Introduction sender) {
        PeerAnswers.PeerReply heard = draft.state().answers().inCurrentRound(sender.name());
        boolean claimsOwnName =
                sender.name().equals(self.name()) && !sender.node().equals(self.node());
        boolean claimsPeerName = heard != null && !heard.peer().node().equals(sender.node());
        if (claimsOwnName || claimsPeerName) {
            draft.record(new BootstrapEvent.RivalHeard(sender.name(), sender.node()));
        }
    }

    private void onReply(BootstrapDraft draft, BootstrapMessage.Answer answer) {
        long round = draft.state().answers().round();
        if (viewOf(draft.state()).isForming() && answer.round() == round && isConfiguredPeer(answer.requestedName())) {
            var heard = new PeerAnswers.PeerReply(round, answer.from(), answer.terms(), answer.phase());
            draft.record(new BootstrapEvent.PeerHeard(answer.requestedName(), heard));
        }
    }

    /// Starts or extends the wait for callers, if this node would otherwise form a cluster by itself.
    private void awaitCallers(BootstrapDraft draft, Now now) {
        if (terms.members().size() == 1
                && draft.state().phase() instanceof BootstrapPhase.Blank
                && limits.founderWaitMillis() > 0
                && safeguards.has(Safeguard.FOUNDER_WAITS_FOR_MEMBERS)) {
            draft.record(new BootstrapEvent.CallersChanged(
                    draft.state().callers().awaitedUntil(now.nanosAfterMillis(limits.founderWaitMillis()))));
        }
    }

    /// Asks a caller for its cluster, if that cluster could have a place for this node.
    private void callBack(BootstrapDraft draft, ClusterId cluster, String address, Now now) {
        BootstrapState state = draft.state();
        // A member asks only while its cluster still consists of its founders, and so could be a duplicate.
        boolean needsAnswer = state.phase() instanceof BootstrapPhase.Member(var ownCluster)
                ? !ownCluster.cluster().equals(cluster) && Founders.hasOnlyFounders(ownCluster)
                : isForming(state) && !state.answers().hasHeardOf(cluster);
        if (needsAnswer
                && !state.callers().unrelated().contains(cluster)
                && safeguards.has(Safeguard.FOUNDER_WAITS_FOR_MEMBERS)) {
            awaitCallers(draft, now);
            draft.publishAfterDurable(new CallBack(
                    address,
                    new BootstrapMessage.Request(
                            UNKNOWN_CALLER_NAME, self, state.answers().round(), false, replyTo)));
        }
    }

    private void onCallerReply(BootstrapDraft draft, BootstrapMessage.Answer answer) {
        BootstrapState state = draft.state();
        if (!(answer.phase() instanceof BootstrapPhase.Member(var callerCluster))) {
            return;
        }
        String caller = answer.from().name();
        boolean expectsThisNode =
                !terms.nodes().contains(caller) && Founders.memberOrLostNamed(callerCluster, self.name()) != null;
        if (state.phase() instanceof BootstrapPhase.Member(var ownCluster)) {
            expectsThisNode &= !ownCluster.cluster().equals(callerCluster.cluster())
                    && Founders.hasOnlyFounders(ownCluster)
                    && Founders.isDuplicateOf(ownCluster, callerCluster, self.name(), replyTo);
            if (expectsThisNode) {
                draft.publishAfterDurable(new BootstrapStatus.SecondCluster("this node has formed the new cluster "
                        + ownCluster.cluster() + " on an empty data directory, but node " + caller + " knows "
                        + self.name() + " at this address as a founder of cluster " + callerCluster.cluster()));
            }
        } else if (expectsThisNode && answer.round() == state.answers().round()) {
            draft.record(new BootstrapEvent.PeerHeard(
                    caller, new PeerAnswers.PeerReply(answer.round(), answer.from(), answer.terms(), answer.phase())));
        }
        if (!expectsThisNode) {
            draft.record(new BootstrapEvent.CallersChanged(state.callers().withUnrelated(callerCluster.cluster())));
        }
    }

    /// Takes all steps that are currently possible. A cluster of one node takes two steps at once. After each step,
    /// this node notifies the nodes that wait for it.
    private void advance(BootstrapDraft draft) {
        BootstrapEvent.Persistent transition = nextTransition(draft.state());
        while (transition != null) {
            draft.record(transition);
            switch (transition) {
                case BootstrapEvent.ClusterProposed _, BootstrapEvent.ClusterFormed _ -> sendRequestToAll(draft, true);
                case BootstrapEvent.VoteCast(var proposal, _) -> sendRequest(draft, proposal.proposer(), true);
                case BootstrapEvent.ClusterJoined _, BootstrapEvent.ClusterSeen _ -> {}
            }
            transition = nextTransition(draft.state());
        }
    }

    private BootstrapEvent.@Nullable Persistent nextTransition(BootstrapState state) {
        BootstrapView view = viewOf(state);
        if (!view.isForming() || state.answers().round() == 0) {
            return null;
        }
        FormedCluster cluster = view.clusterToJoin();
        if (cluster != null) {
            return new BootstrapEvent.ClusterJoined(cluster);
        }
        return switch (state.phase()) {
            case BootstrapPhase.Blank _ ->
                firstNonNull(barIfNameIsTaken(view), view.isFreeOfConflicts() ? proposeOrVote(state) : null);
            case BootstrapPhase.Proposed(var proposal, _) ->
                firstNonNull(barIfNameIsTaken(view), view.isFreeOfConflicts() ? formIfAllVoted(state, proposal) : null);
            case BootstrapPhase.Voted(var proposal, _) ->
                // A vote is final. Only tests switch the safeguard off, to show that voting twice is unsafe.
                safeguards.has(Safeguard.BLANK_DOES_NOT_VOTE_IN_FORMED) || !view.isFreeOfConflicts()
                        ? null
                        : voteForAnother(state, proposal);
            case BootstrapPhase.Barred _, BootstrapPhase.Member _ -> null;
        };
    }

    private static BootstrapEvent.@Nullable Persistent firstNonNull(
            BootstrapEvent.@Nullable Persistent first, BootstrapEvent.@Nullable Persistent second) {
        return first != null ? first : second;
    }

    private BootstrapEvent.@Nullable Persistent barIfNameIsTaken(BootstrapView view) {
        FormedCluster cluster = view.clusterExpectingOtherDirectory();
        var missing = cluster == null ? null : Founders.memberOrLostNamed(cluster, self.name());
        return cluster == null || missing == null || !safeguards.has(Safeguard.BLANK_DOES_NOT_VOTE_IN_FORMED)
                ? null
                : new BootstrapEvent.ClusterSeen(cluster.cluster(), missing.node());
    }

    private BootstrapEvent.@Nullable Persistent proposeOrVote(BootstrapState state) {
        return terms.proposer().equals(self.name()) ? propose(state) : vote(state);
    }

    private BootstrapEvent.@Nullable Persistent propose(BootstrapState state) {
        boolean strict = safeguards.has(Safeguard.BLANK_DOES_NOT_VOTE_IN_FORMED);
        VoteCount voteCount = new VoteCount(self, terms, safeguards);
        return state.callers().areRuledOut() && voteCount.hasAll(voteCount.blankMembers(state.answers(), strict))
                ? new BootstrapEvent.ClusterProposed(
                        new Proposal(new ClusterId(random.nextLong(), random.nextLong() | 1), self.name(), self.node()),
                        terms)
                : null;
    }

    private BootstrapEvent.@Nullable Persistent vote(BootstrapState state) {
        PeerAnswers.PeerReply proposer = state.answers().inCurrentRound(terms.proposer());
        return proposer != null
                        && proposer.phase() instanceof BootstrapPhase.Proposed(var proposal, var agreedTerms)
                        && agreedTerms.equals(terms)
                        && proposal.proposerId().equals(proposer.peer().node())
                ? new BootstrapEvent.VoteCast(proposal, agreedTerms)
                : null;
    }

    private BootstrapEvent.@Nullable Persistent voteForAnother(BootstrapState state, Proposal votedProposal) {
        BootstrapEvent.Persistent vote = vote(state);
        return vote instanceof BootstrapEvent.VoteCast(var proposal, _) && !proposal.equals(votedProposal)
                ? vote
                : null;
    }

    private BootstrapEvent.@Nullable Persistent formIfAllVoted(BootstrapState state, Proposal proposal) {
        VoteCount voteCount = new VoteCount(self, terms, safeguards);
        List<FormedCluster.Member> members = voteCount.voters(state.answers(), proposal);
        return voteCount.hasAll(members)
                ? new BootstrapEvent.ClusterFormed(FormedCluster.firstEpoch(proposal.cluster(), terms, members))
                : null;
    }
}
