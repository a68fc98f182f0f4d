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
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of one member in deciding epochs: it proposes, accepts if it is a steward, and learns. Not thread-safe.
///
/// A steward whose disk was lost or put back may have forgotten a promise, and is silent. It speaks again when the
/// others have chosen a proposal of its own: it cannot have promised anything for a later epoch. Among one or two
/// stewards a majority is all of them, so one that remembers is enough.
///
/// After a recovery the stewards that are left decide the next epoch together with other nodes that are left, and all
/// of them have to answer. Whatever a majority of the old stewards has chosen, one of these knows, or nobody does.
public final class EpochAgreement {

    private static final long RESEND_MILLIS = 200;
    private static final int BACK_OFF_MILLIS_MAX = 80;
    /// How long a steward that has accepted an epoch waits to be told what was decided.
    private static final long DECISION_MILLIS = 2_000;

    /// A proposal on its way.
    private static final class Attempt {
        private final Value wanted;
        private final List<NodeId> acceptors;
        private final boolean isRecovery;
        private Proposer proposer = new Proposer.Outdone(0);
        private long againNanos;

        private Attempt(Value wanted, List<NodeId> acceptors, boolean isRecovery) {
            this.wanted = wanted;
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
    private long mark;
    private long round;
    /// When a tick has first found an accepted epoch undecided; null if there is none.
    private @Nullable Now acceptedSince;
    private boolean isDecisionOverdue;

    /// @param formed the last epoch on its disk, as is `promise`
    public EpochAgreement(
            Introduction self, FormedCluster formed, Promise promise, RandomGenerator random, Safeguards safeguards) {
        this.self = self;
        this.formed = formed;
        this.promise = promise;
        this.random = random;
        this.safeguards = safeguards;
    }

    /// The last epoch that this node knows.
    public FormedCluster formed() {
        return formed;
    }

    public boolean isProposing() {
        return attempt != null;
    }

    /// Whether an epoch should be decided even if nothing changes: so that this node may speak again, or the
    /// stewards are among the nodes that a recovery has left. Once epochs change, any member may become a steward.
    ///
    /// Also if this steward has accepted an epoch and heard no more of it: the only node that knows it to be chosen
    /// may be gone for good, since it has left with that epoch. A proposal finds what was chosen.
    public boolean needsEpoch(Recovery recovery) {
        if (isRecovering(recovery)) {
            return acceptorsAfter(recovery).contains(self.node());
        }
        boolean wantsToSpeak = formed.epoch() > 1
                ? mayHaveForgotten()
                : formed.stewards().nodes().contains(self.node()) && isSilent();
        return wantsToSpeak || isDecisionOverdue;
    }

    private boolean mayHaveForgotten() {
        return promise.incarnation() != self.incarnation();
    }

    private boolean isSilent() {
        return mayHaveForgotten()
                && formed.stewards().nodes().size() > 2
                && safeguards.has(Safeguard.BLANK_STEWARD_IS_SILENT);
    }

    /// A silent steward answers for a recovery only once it has heard of it. If the epoch were decided before that, it
    /// would not recognise that epoch as the one that lets it speak again.
    private boolean mayAnswer(boolean isForRecovery, Recovery known) {
        return !isSilent() || (isForRecovery && isRecovering(known));
    }

    private boolean isRecovering(Recovery recovery) {
        return recovery.number() > formed.stewards().recovery();
    }

    private List<NodeId> acceptorsAfter(Recovery recovery) {
        List<NodeId> stewards = formed.stewards().nodes();
        return formed.nodes().stream()
                .filter(node -> recovery.named().containsKey(node))
                .sorted(Comparator.comparing(node -> !stewards.contains(node)))
                .limit(stewards.size())
                .toList();
    }

    /// Proposes the next epoch, until one is decided or [#withdraw] is called.
    public void propose(FormedCluster next, EpochStep step) {
        Invariant.check(next.epoch() == formed.epoch() + 1, "only the next epoch is proposed");
        Recovery recovery = step.recovery();
        boolean isRecovery = isRecovering(recovery);
        mark = random.nextLong() | 1;
        FormedCluster marked = next.with(new FormedCluster.Stewards(
                next.stewards().nodes(),
                mark,
                Math.max(recovery.number(), formed.stewards().recovery())));
        Attempt begun = new Attempt(
                Value.ofOwned(marked.encode()),
                isRecovery ? acceptorsAfter(recovery) : formed.stewards().nodes(),
                isRecovery);
        attempt = begun;
        ask(begun, step);
    }

    /// Stops asking. What was proposed may still be chosen.
    public void withdraw() {
        attempt = null;
    }

    /// Asks again what was not answered.
    public void tick(EpochStep step) {
        if (promise.epoch() > formed.epoch() && !promise.acceptor().accepted().equals(RegisterMessage.Accept.NOTHING)) {
            acceptedSince = acceptedSince == null ? step.now() : acceptedSince;
            isDecisionOverdue = step.now().hasReached(acceptedSince.nanosAfterMillis(DECISION_MILLIS));
        }
        if (attempt != null && attempt.isRecovery != isRecovering(step.recovery())) {
            withdraw();
        } else if (attempt != null && step.now().hasReached(attempt.againNanos)) {
            ask(attempt, step);
        }
    }

    private void ask(Attempt asking, EpochStep step) {
        if (asking.proposer instanceof Proposer.Outdone(var outdone)) {
            round = Math.max(round, outdone) + 1;
            asking.proposer = Proposer.begin(new Ballot(round, self.node(), self.boot()), asking.wanted);
        }
        RegisterMessage.Request request = asking.proposer instanceof Proposer.Accepting(var accept, _)
                ? accept
                : ((Proposer.Preparing) asking.proposer).request();
        asking.againNanos = step.now().nanosAfterMillis(RESEND_MILLIS);
        var question = new EpochMessage.Ask(formed.epoch() + 1, asking.isRecovery, request);
        asking.acceptors.forEach(node -> send(node, question, step));
    }

    private void send(NodeId to, EpochMessage message, EpochStep step) {
        FormedCluster.Member member = formed.member(to);
        if (member != null) {
            step.send(member, message);
        }
    }

    /// A proposer asks.
    public void answer(NodeId from, EpochMessage.Ask ask, EpochStep step) {
        if (ask.epoch() <= formed.epoch()) {
            send(from, new EpochMessage.Decided(formed), step);
        } else if (ask.epoch() == formed.epoch() + 1 && mayAnswer(ask.isRecovery(), step.recovery())) {
            Acceptor before = promise.epoch() == ask.epoch() ? promise.acceptor() : Acceptor.NEW;
            Acceptor.Step after = before.on(ask.request(), safeguards);
            keep(new Promise(promise.incarnation(), ask.epoch(), after.stored()), step);
            send(from, new EpochMessage.Said(ask.epoch(), after.answer()), step);
        }
    }

    private void keep(Promise next, EpochStep step) {
        if (!next.equals(promise)) {
            step.store(next);
            promise = next;
        }
    }

    /// An acceptor answers.
    public void hear(NodeId from, EpochMessage.Said said, EpochStep step) {
        Attempt asking = attempt;
        if (asking == null || said.epoch() != formed.epoch() + 1 || !asking.acceptors.contains(from)) {
            return;
        }
        int count = asking.acceptors.size();
        Proposer before = asking.proposer;
        asking.proposer = before.on(
                asking.acceptors.indexOf(from),
                said.answer(),
                asking.isRecovery ? count : Quorums.majorityOf(count),
                safeguards);
        if (asking.proposer instanceof Proposer.Chosen(var value)) {
            announce(FormedCluster.decode(value.bytes()), step);
        } else if (asking.proposer instanceof Proposer.Accepting && before instanceof Proposer.Preparing) {
            ask(asking, step);
        } else if (asking.proposer instanceof Proposer.Outdone && !(before instanceof Proposer.Outdone)) {
            asking.againNanos = step.now().nanosAfterMillis(random.nextInt(BACK_OFF_MILLIS_MAX));
        }
    }

    /// Those who have just ceased to be members are told, too.
    private void announce(FormedCluster chosen, EpochStep step) {
        Map<NodeId, FormedCluster.Member> told = new TreeMap<>();
        Stream.concat(formed.members().stream(), chosen.members().stream())
                .forEach(member -> told.put(member.node(), member));
        told.remove(self.node());
        told.values().forEach(member -> step.send(member, new EpochMessage.Decided(chosen)));
        learn(chosen, step);
    }

    /// Somebody tells an epoch that is decided.
    public void learn(FormedCluster decided, EpochStep step) {
        if (!decided.cluster().equals(formed.cluster()) || decided.epoch() <= formed.epoch()) {
            return;
        }
        Recovery recovery = step.recovery();
        boolean isOwn = decided.stewards().mark() == mark;
        // A data directory that took its seat after the epoch of a recovery has promised nothing until it is a steward.
        boolean isRecovered =
                (isRecovering(recovery) || !formed.stewards().nodes().contains(self.node()))
                        && decided.stewards().recovery() == recovery.number()
                        && recovery.has(self.node(), self.incarnation());
        attempt = null;
        acceptedSince = null;
        isDecisionOverdue = false;
        formed = decided;
        step.adopt(decided, isOwn);
        if (isOwn || isRecovered) {
            keep(new Promise(self.incarnation(), promise.epoch(), promise.acceptor()), step);
        }
    }
}
