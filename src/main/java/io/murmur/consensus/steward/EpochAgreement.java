package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.consensus.register.Acceptor;
import io.murmur.consensus.register.Ballot;
import io.murmur.consensus.register.Proposer;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Quorums;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One member's part in deciding *epochs*, the numbered versions of the cluster's configuration, with Paxos. Every
/// member is a proposer and a learner. A few members, the *stewards*, are also acceptors. Not thread-safe.
///
/// A steward whose disk was lost or rolled back may have forgotten a promise, so it stays *silent*: it does not act
/// as an acceptor. It resumes when the other stewards have chosen one of its own proposals, because it cannot have
/// promised anything for a later epoch. With one or two stewards this rule is not needed. Every majority then
/// includes all stewards, so one steward that remembers is enough.
///
/// After a recovery, the surviving stewards decide the next epoch together with other surviving nodes, and all of
/// these acceptors must reply. If a majority of the old stewards has chosen a value, either one of these acceptors
/// knows it or no surviving node does.
public final class EpochAgreement {

    private static final long RESEND_MILLIS = 200;
    private static final int BACK_OFF_MILLIS_MAX = 80;
    /// How long a steward that has accepted an epoch waits for the decision before it makes a proposal itself.
    private static final long DECISION_TIMEOUT_MILLIS = 2_000;

    /// A proposal in progress.
    private static final class Attempt {
        private final Value proposedValue;
        private final List<NodeId> acceptors;
        private final boolean isRecovery;
        // Starting as preempted makes the first request choose a ballot.
        private Proposer proposer = new Proposer.Preempted(0);
        private long resendNanos;

        private Attempt(Value proposedValue, List<NodeId> acceptors, boolean isRecovery) {
            this.proposedValue = proposedValue;
            this.acceptors = acceptors;
            this.isRecovery = isRecovery;
        }
    }

    private final Introduction self;
    private final RandomGenerator random;
    private final Safeguards safeguards;
    private FormedCluster formed;
    private Promise promise;
    private @Nullable Attempt attempt;
    /// The random number in this node's last proposal, by which the node recognizes that proposal when it is chosen.
    private long proposalMark;
    private long round;
    /// The time of the first tick that found an accepted but undecided epoch, or null if there is no such epoch.
    private @Nullable Now acceptedSince;
    private boolean isDecisionOverdue;

    /// Creates the state machine from the state on disk.
    ///
    /// @param formed the last stored epoch
    /// @param promise the last stored promise
    public EpochAgreement(
            Introduction self, FormedCluster formed, Promise promise, RandomGenerator random, Safeguards safeguards) {
        this.self = self;
        this.formed = formed;
        this.promise = promise;
        this.random = random;
        this.safeguards = safeguards;
    }

    /// Returns the latest epoch that this node knows.
    public FormedCluster formed() {
        return formed;
    }

    public boolean isProposing() {
        return attempt != null;
    }

    /// Returns whether this node has replied as an acceptor to a proposal whose outcome it does not know.
    boolean hasOpenPromise() {
        return promise.epoch() > formed.epoch();
    }

    /// Returns whether this node should propose an epoch even if nothing has changed. There are three reasons:
    ///
    /// - After a recovery, the stewards must be replaced by surviving nodes.
    /// - This node may have forgotten a promise, and needs an epoch of its own before it can act as an acceptor
    ///   again. After the first epoch this applies to every member, because any member may become a steward.
    /// - This steward has accepted an epoch, but has not learned the decision. The only node that knows the
    ///   decision may have left the cluster in that epoch. A new proposal finds the chosen value.
    public boolean needsEpoch(Recovery recovery) {
        if (isRecovering(recovery)) {
            return acceptorsAfter(recovery).contains(self.node());
        }
        boolean wantsToResume = formed.epoch() > 1
                ? mayHaveForgotten()
                : formed.stewards().nodes().contains(self.node()) && isSilent();
        return wantsToResume || isDecisionOverdue;
    }

    private boolean mayHaveForgotten() {
        return promise.incarnation() != self.incarnation();
    }

    private boolean isSilent() {
        return mayHaveForgotten()
                && formed.stewards().nodes().size() > 2
                && safeguards.has(Safeguard.BLANK_STEWARD_IS_SILENT);
    }

    /// Returns whether this node may reply as an acceptor. A silent steward replies to the proposal of a recovery
    /// only after it has learned of that recovery. If the epoch were decided earlier, the steward would not
    /// recognize it as the epoch that ends its silence.
    private boolean mayAnswer(boolean isForRecovery, Recovery knownRecovery) {
        return !isSilent() || (isForRecovery && isRecovering(knownRecovery));
    }

    private boolean isRecovering(Recovery recovery) {
        return recovery.number() > formed.stewards().recovery();
    }

    /// Returns the acceptors for the epoch that follows a recovery: as many surviving nodes as there were stewards,
    /// with the surviving stewards first.
    private List<NodeId> acceptorsAfter(Recovery recovery) {
        List<NodeId> stewards = formed.stewards().nodes();
        return formed.nodes().stream()
                .filter(node -> recovery.survivors().containsKey(node))
                .sorted(Comparator.comparing(node -> !stewards.contains(node)))
                .limit(stewards.size())
                .toList();
    }

    /// Proposes the next epoch, and keeps retrying until an epoch is decided or [#withdraw] is called.
    public void propose(FormedCluster next, EpochStep step) {
        Invariant.check(next.epoch() == formed.epoch() + 1, "only the next epoch is proposed");
        Recovery recovery = step.recovery();
        boolean isRecovery = isRecovering(recovery);
        // Setting the lowest bit keeps the number different from 0, the value before any proposal.
        proposalMark = random.nextLong() | 1;
        FormedCluster marked = next.withStewards(new FormedCluster.Stewards(
                next.stewards().nodes(),
                proposalMark,
                Math.max(recovery.number(), formed.stewards().recovery())));
        Attempt newAttempt = new Attempt(
                Value.ofOwned(marked.encode()),
                isRecovery ? acceptorsAfter(recovery) : formed.stewards().nodes(),
                isRecovery);
        attempt = newAttempt;
        ask(newAttempt, step);
    }

    /// Stops retrying the current proposal. The proposed epoch may still be chosen.
    public void withdraw() {
        attempt = null;
    }

    /// Resends the current request when that is due, and checks whether a decision is overdue.
    public void tick(EpochStep step) {
        if (promise.epoch() > formed.epoch() && !promise.acceptor().accepted().equals(RegisterMessage.Accept.NOTHING)) {
            acceptedSince = acceptedSince == null ? step.now() : acceptedSince;
            isDecisionOverdue = step.now().hasReached(acceptedSince.nanosAfterMillis(DECISION_TIMEOUT_MILLIS));
        }
        if (attempt != null && attempt.isRecovery != isRecovering(step.recovery())) {
            withdraw();
        } else if (attempt != null && step.now().hasReached(attempt.resendNanos)) {
            ask(attempt, step);
        }
    }

    /// Sends the request of the current phase to all acceptors. After a preemption, it first starts again with a
    /// higher ballot.
    private void ask(Attempt currentAttempt, EpochStep step) {
        if (currentAttempt.proposer instanceof Proposer.Preempted(var preemptedRound)) {
            round = Math.max(round, preemptedRound) + 1;
            currentAttempt.proposer =
                    Proposer.begin(new Ballot(round, self.node(), self.boot()), currentAttempt.proposedValue);
        }
        RegisterMessage.Request request = currentAttempt.proposer instanceof Proposer.Accepting(var accept, _)
                ? accept
                : ((Proposer.Preparing) currentAttempt.proposer).request();
        currentAttempt.resendNanos = step.now().nanosAfterMillis(RESEND_MILLIS);
        var message = new EpochMessage.Ask(formed.epoch() + 1, currentAttempt.isRecovery, request);
        currentAttempt.acceptors.forEach(node -> send(node, message, step));
    }

    private void send(NodeId to, EpochMessage message, EpochStep step) {
        FormedCluster.Member member = formed.member(to);
        if (member != null) {
            step.send(member, message);
        }
    }

    /// Handles a proposer's request, as an acceptor.
    public void onRequest(NodeId from, EpochMessage.Ask ask, EpochStep step) {
        if (ask.epoch() <= formed.epoch()) {
            send(from, new EpochMessage.Decided(formed), step);
        } else if (ask.epoch() == formed.epoch() + 1 && mayAnswer(ask.isRecovery(), step.recovery())) {
            Acceptor previousState = promise.epoch() == ask.epoch() ? promise.acceptor() : Acceptor.NEW;
            Acceptor.Transition transition = previousState.handle(ask.request(), safeguards);
            persist(new Promise(promise.incarnation(), ask.epoch(), transition.newState()), step);
            send(from, new EpochMessage.Said(ask.epoch(), transition.answer()), step);
        }
    }

    private void persist(Promise next, EpochStep step) {
        if (!next.equals(promise)) {
            step.store(next);
            promise = next;
        }
    }

    /// Handles an acceptor's reply, as a proposer.
    public void onReply(NodeId from, EpochMessage.Said reply, EpochStep step) {
        Attempt currentAttempt = attempt;
        if (currentAttempt == null || reply.epoch() != formed.epoch() + 1 || !currentAttempt.acceptors.contains(from)) {
            return;
        }
        int acceptorCount = currentAttempt.acceptors.size();
        Proposer previousState = currentAttempt.proposer;
        currentAttempt.proposer = previousState.afterReply(
                currentAttempt.acceptors.indexOf(from),
                reply.answer(),
                currentAttempt.isRecovery ? acceptorCount : Quorums.majorityOf(acceptorCount),
                safeguards);
        if (currentAttempt.proposer instanceof Proposer.Chosen(var value)) {
            announce(FormedCluster.decode(value.bytes()), step);
        } else if (currentAttempt.proposer instanceof Proposer.Accepting
                && previousState instanceof Proposer.Preparing) {
            ask(currentAttempt, step);
        } else if (currentAttempt.proposer instanceof Proposer.Preempted
                && !(previousState instanceof Proposer.Preempted)) {
            // Retry after a random pause, so that two proposers do not keep preempting each other.
            currentAttempt.resendNanos = step.now().nanosAfterMillis(random.nextInt(BACK_OFF_MILLIS_MAX));
        }
    }

    /// Sends a chosen epoch to all members, including the members that this epoch removes.
    private void announce(FormedCluster chosen, EpochStep step) {
        Map<NodeId, FormedCluster.Member> recipients = new TreeMap<>();
        Stream.concat(formed.members().stream(), chosen.members().stream())
                .forEach(member -> recipients.put(member.node(), member));
        recipients.remove(self.node());
        recipients.values().forEach(member -> step.send(member, new EpochMessage.Decided(chosen)));
        attempt = null;
        learn(self.node(), chosen, step);
    }

    /// Returns whether an epoch with a higher number was decided by nodes that a recovery has given up, and lacks a
    /// current member. That member would give up its data, including the writes since the recovery.
    private boolean undoesRecovery(FormedCluster decided) {
        return decided.stewards().recovery() < formed.stewards().recovery()
                && !decided.nodes().containsAll(formed.nodes());
    }

    /// Returns whether a node that a recovery has given up sends an earlier epoch that lacks a survivor. This covers
    /// the time until the recovery has its first epoch. The same epoch is accepted from a survivor, because the
    /// survivors can choose new stewards only if they all have the same epoch.
    private boolean removesSurvivor(NodeId from, FormedCluster decided, Recovery recovery) {
        Set<NodeId> survivors = recovery.survivors().keySet();
        return decided.stewards().recovery() < recovery.number()
                && !survivors.contains(from)
                && formed.nodes().stream().anyMatch(node -> survivors.contains(node) && decided.member(node) == null);
    }

    /// Adopts an epoch that has been decided, unless this node already knows it or a later one, or a recovery has
    /// overruled it.
    ///
    /// @param from the node that has sent the epoch
    public void learn(NodeId from, FormedCluster decided, EpochStep step) {
        if (!decided.cluster().equals(formed.cluster()) || decided.epoch() <= formed.epoch()) {
            return;
        }
        Recovery recovery = step.recovery();
        if ((undoesRecovery(decided) || removesSurvivor(from, decided, recovery))
                && safeguards.has(Safeguard.RECOVERY_KEEPS_MEMBERS)) {
            return;
        }
        boolean isOwn = decided.stewards().mark() == proposalMark;
        // A data directory that replaced a lost node after the epoch of a recovery has promised nothing until it is a
        // steward.
        boolean isRecovered =
                (isRecovering(recovery) || !formed.stewards().nodes().contains(self.node()))
                        && decided.stewards().recovery() == recovery.number()
                        && recovery.includes(self.node(), self.incarnation());
        attempt = null;
        acceptedSince = null;
        isDecisionOverdue = false;
        formed = decided;
        step.adopt(decided, isOwn);
        if (isOwn || isRecovered) {
            // Storing this node's incarnation ends its silence.
            persist(new Promise(self.incarnation(), promise.epoch(), promise.acceptor()), step);
        }
    }
}
