package io.murmur.consensus.paxos;

import io.murmur.engine.keyspace.Lookups;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The Paxos proposer for all registers of one group. It collects the commands for a key into a batch, executes the
/// batch on the register's value, and has a majority of the acceptors accept the result. Each key has at most one
/// batch in progress. Not thread-safe.
///
/// | the batch | rounds |
/// |---|---|
/// | changes nothing, and the samples of its callers confirm it (see [Shortcuts]) | none |
/// | changes nothing, and a majority holds the same ballot as this replica | read |
/// | changes a key that this proposer has written last | accept |
/// | any other | prepare, accept |
final class Proposer {

    static final int TIMEOUT_MILLIS = 10_000;
    private static final int BACKOFF_MILLIS = 60;

    /// The number of immediate retries. After more consecutive failures, a batch pauses for a random time, so that
    /// two proposers do not preempt each other forever.
    private static final int QUICK_RETRIES = 2;

    private static final int BATCH_COMMANDS_MAX = 1_000;
    private static final Round NO_ROUND = Round.begin(Proposal.NONE);

    /// A register above this size counts as large.
    private static final int SMALL_BYTES_MAX = 16 << 10;

    /// A large value takes longer to arrive, so the backoff for its accept starts as if it had been resent this
    /// number of times.
    private static final int RESENDS_SKIPPED = 3;

    /// The acceptor of this replica, which the proposer calls directly. Its reply also arrives as a message once it
    /// is durable, and only that message counts towards a majority.
    @FunctionalInterface
    interface LocalAcceptor {
        PaxosMessage.Answer ask(PaxosMessage.Ask ask);
    }

    /// A request from another part of the replica for the chosen value of a register.
    ///
    /// @param rewrites whether the value must be accepted again even if it is already chosen, so that all replicas
    ///     get it
    /// @param evicts the ballot of the version to evict, or null
    /// @param callback receives the chosen value, or null if no majority has replied in time
    private record Reader(boolean rewrites, @Nullable Ballot evicts, Consumer<@Nullable Proposal> callback) {}

    /// The work on one key: the batch in progress, its current round, and the commands that wait for the next batch.
    private static final class KeyQueue {
        private final Key key;
        private final ArrayDeque<Command> waiting = new ArrayDeque<>(2);
        private final List<Reader> waitingReaders = new ArrayList<>();
        private final List<Command> batch = new ArrayList<>();
        private final List<Reader> readers = new ArrayList<>();
        private Execution.Effects effects = new Execution.Effects();

        /// Whether the execution that has produced [#effects] has evicted the key.
        private boolean hasEvicted;

        /// The last ballot under which the batch was proposed.
        private @Nullable Ballot lastProposedBallot;

        /// The request of the current round, or null between rounds.
        private PaxosMessage.@Nullable Ask ask;

        private Round round = NO_ROUND;
        private boolean isPaused;
        private int failures;
        private int resends;
        private boolean isLarge;
        private long roundStartNanos;
        private long retryNanos;
        private long deadlineNanos;

        private KeyQueue(Key key) {
            this.key = key;
        }

        private boolean rewrites() {
            return !readers.isEmpty() && readers.stream().anyMatch(Reader::rewrites);
        }
    }

    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final LocalAcceptor localAcceptor;
    private final Commands commands;
    private final Shortcuts shortcuts;
    private final PaxosNode node;
    private final RandomGenerator random;

    private final Map<Key, KeyQueue> queues = new LinkedHashMap<>();
    private final LookupTable<Long, KeyQueue> byRequestId = new LookupTable<>();
    private final ArrayDeque<KeyQueue> readyQueues = new ArrayDeque<>();

    /// The keys with large registers that are waiting for other large rounds to end.
    private final ArrayDeque<KeyQueue> largeQueues = new ArrayDeque<>();

    /// The highest ballot that this proposer has used or seen.
    private Ballot highestBallot = Ballot.NONE;

    /// The highest promise for which a far acceptor has refused this proposer. That promise may cover all keys, as
    /// after a restart. Further steps below it could succeed without that acceptor, whose clients would then never
    /// get a shortcut. So each key with an earlier ballot is prepared again.
    private Ballot farPromise = Ballot.NONE;

    private PurgeHistory purgeHistory = PurgeHistory.NONE;
    private long proposerId;

    Proposer(
            ReplicaContext context,
            Acceptor acceptor,
            LocalAcceptor localAcceptor,
            Commands commands,
            Shortcuts shortcuts,
            PaxosDependencies dependencies) {
        this.context = context;
        this.acceptor = acceptor;
        this.localAcceptor = localAcceptor;
        this.commands = commands;
        this.shortcuts = shortcuts;
        this.node = dependencies.node();
        this.random = dependencies.random();
        this.proposerId = random.nextLong();
    }

    boolean isIdle() {
        return queues.isEmpty();
    }

    /// Records a ballot that another proposer has used, so that the next prepare uses a higher one.
    void observe(Ballot ballot) {
        highestBallot = highestBallot.max(ballot);
    }

    /// Restarts the running rounds when a new epoch begins. The majorities of the new epoch have promised nothing, so
    /// the proposer takes a new id, which makes it prepare every key again.
    void restart() {
        proposerId = random.nextLong();
        queues.values().stream().filter(queue -> queue.ask != null).toList().forEach(this::onRoundFailed);
    }

    void submit(Key key, Command command) {
        queueOf(key).waiting.add(command);
    }

    /// Reads the chosen value of a register, and deletes any expired rows in it.
    void read(Key key, Consumer<@Nullable Proposal> callback) {
        queueOf(key).waitingReaders.add(new Reader(false, null, callback));
    }

    /// Reads the chosen value like [#read], and has it accepted again under a ballot later than `seenBallot`.
    void rewrite(Key key, Ballot seenBallot, Consumer<@Nullable Proposal> callback) {
        observe(seenBallot);
        queueOf(key).waitingReaders.add(new Reader(true, null, callback));
    }

    /// Evicts a key if the chosen value of its register still has the ballot `examined`.
    ///
    /// @param callback receives whether the key is known to be evicted
    void evict(Key key, Ballot examined, Consumer<Boolean> callback) {
        KeyQueue queue = queueOf(key);
        queue.waitingReaders.add(
                new Reader(false, examined, chosen -> callback.accept(chosen != null && queue.hasEvicted)));
    }

    private KeyQueue queueOf(Key key) {
        return queues.computeIfAbsent(key, _ -> {
            readyQueues.add(new KeyQueue(key));
            return readyQueues.getLast();
        });
    }

    /// Begins the rounds that are due, until the shard's batch is full.
    void endBatch() {
        while (!largeQueues.isEmpty()
                && context.step.hasBatchCapacity()
                && node.largeRounds.hasRoom(context.step.now())) {
            beginBatch(largeQueues.remove());
        }
        while (!readyQueues.isEmpty() && context.step.hasBatchCapacity()) {
            KeyQueue queue = readyQueues.remove();
            if (node.largeRounds.hasRoom(context.step.now())
                    || acceptor.held(queue.key).state().length() <= SMALL_BYTES_MAX) {
                beginBatch(queue);
            } else {
                largeQueues.add(queue);
            }
        }
    }

    private void beginBatch(KeyQueue queue) {
        if (queue.failures == 0) {
            queue.deadlineNanos = context.step.now().nanosAfterMillis(TIMEOUT_MILLIS);
        }
        while (!queue.waiting.isEmpty() && queue.batch.size() < BATCH_COMMANDS_MAX) {
            queue.batch.add(queue.waiting.remove());
        }
        queue.readers.addAll(queue.waitingReaders);
        queue.waitingReaders.clear();
        Proposal accepted = acceptor.isVoter() ? acceptor.held(queue.key) : Proposal.NONE;
        if (queue.failures > 0 || queue.rewrites() || !beginSingleRound(queue, accepted)) {
            observe(acceptor.minPromise().max(accepted.ballot()));
            highestBallot = new Ballot(highestBallot.era(), highestBallot.round() + 1, proposerId, 0);
            context.step.count(PaxosMeter.Event.PREPARE);
            ask(
                    queue,
                    new PaxosMessage.Prepare(
                            context.nextRequestId(), context.epoch(), queue.key, highestBallot, accepted.ballot()),
                    accepted);
        }
    }

    /// Tries to handle the batch with at most one read or accept round. Returns false if the batch needs a prepare.
    private boolean beginSingleRound(KeyQueue queue, Proposal accepted) {
        // If this proposer wrote the current value, its promises may still hold, and the prepare can be skipped.
        boolean isOwnBallot = accepted.exists()
                && accepted.ballot().proposer() == proposerId
                && !farPromise.isAfter(accepted.ballot());
        if (!isOwnBallot && queue.batch.stream().anyMatch(command -> command.use == Target.Use.WRITE)) {
            return false;
        }
        Register register = execute(queue, accepted);
        if (!register.isChanged()) {
            confirmRead(queue, accepted);
        } else if (isOwnBallot) {
            startAccept(queue, register, accepted.ballot().nextStep(), accepted);
        }
        return isOwnBallot || !register.isChanged();
    }

    /// Confirms that a batch without changes has run on the latest chosen value.
    private void confirmRead(KeyQueue queue, Proposal accepted) {
        long requestId = context.nextRequestId();
        // A reader has no sample.
        if (queue.readers.isEmpty() && shortcuts.isConfirmed(queue.batch, queue.key, accepted.ballot())) {
            queue.batch.forEach(_ -> context.step.count(PaxosMeter.Event.SAMPLE));
            commands.sendReplies(queue.batch, queue.key, queue.effects, requestId);
            finishBatch(queue, accepted);
        } else {
            context.step.count(PaxosMeter.Event.READ);
            ask(queue, new PaxosMessage.Read(requestId, context.epoch(), queue.key), accepted);
        }
    }

    /// Executes the batch on the value `base`. If `base` is the batch's own earlier proposal, the commands that are
    /// recorded in it do not run again, so their side effects are kept.
    private Register execute(KeyQueue queue, Proposal base) {
        if (!base.ballot().equals(queue.lastProposedBallot)) {
            queue.effects = new Execution.Effects();
            queue.hasEvicted = false;
        }
        if (acceptor.lastPurgedToken() > purgeHistory.token()) {
            purgeHistory = new PurgeHistory(purgeHistory.marks(), acceptor.lastPurgedToken());
        }
        Register register = new Register(queue.key, base);
        if (mayEvict(queue, base)) {
            queue.hasEvicted |= commands.evict(register, queue.effects);
        }
        // Commands that did not fit into the batch's time go back to the front of the queue, in their order.
        commands.execute(queue.batch, register, purgeHistory, queue.effects)
                .reversed()
                .forEach(queue.waiting::addFirst);
        return register;
    }

    /// Returns whether the batch evicts its key from `base`. A key with a command in the batch is in use.
    private boolean mayEvict(KeyQueue queue, Proposal base) {
        return queue.batch.isEmpty()
                && queue.readers.stream()
                        .map(Reader::evicts)
                        .anyMatch(examined -> examined != null
                                && (examined.equals(base.ballot())
                                        || !context.safeguards.has(Safeguard.EVICT_EXAMINED_BALLOT)));
    }

    private void startAccept(KeyQueue queue, Register register, Ballot ballot, Proposal base) {
        queue.batch.forEach(command -> command.isProposed |= command.outcome.hasEffect());
        Invariant.check(ballot.proposer() == proposerId, "a proposer must use only its own ballots of this epoch");
        Invariant.check(
                queue.lastProposedBallot == null || ballot.isAfter(queue.lastProposedBallot),
                "a retried batch must use a later ballot");
        queue.lastProposedBallot = ballot;
        long purgeMillis = context.step.now().wallMillis() + context.settings.purgeMillis();
        Proposal proposal = register.toProposal(ballot, base.version() + 1, purgeMillis);
        context.step.count(PaxosMeter.Event.ACCEPT);
        ask(
                queue,
                new PaxosMessage.Accept(context.nextRequestId(), context.epoch(), queue.key, proposal, writerOf(queue)),
                proposal);
    }

    /// Returns the `NOLOOP` connection that alone has caused the changes of a batch, or 0 if there is none.
    private static long writerOf(KeyQueue queue) {
        long writer = queue.batch.isEmpty()
                ? 0
                : queue.batch.getFirst().submit.client().writerId();
        boolean isSoleWriter = writer != 0
                && queue.batch.stream()
                        .allMatch(command -> command.submit.client().writerId() == writer)
                && queue.effects.lookups().stream().noneMatch(Lookups::hasExpired);
        return isSoleWriter ? writer : 0;
    }

    /// Starts a round. The local acceptor gets the request first, so its row always holds the last proposal of this
    /// proposer or a later one.
    private void ask(KeyQueue queue, PaxosMessage.Ask ask, Proposal knownProposal) {
        Invariant.check(queue.ask == null, "a key must have only one round at a time");
        queue.ask = ask;
        queue.round = Round.begin(knownProposal);
        queue.isLarge = knownProposal.state().length() > SMALL_BYTES_MAX;
        if (queue.isLarge) {
            node.largeRounds.reserve(ask.requestId(), knownProposal.state().length(), context.step.now());
        }
        queue.resends = ask instanceof PaxosMessage.Accept && queue.isLarge ? RESENDS_SKIPPED : 0;
        queue.roundStartNanos = context.step.runningNanos();
        byRequestId.put(ask.requestId(), queue);
        if (acceptor.isVoter() && localAcceptor.ask(ask) instanceof PaxosMessage.Refused refused) {
            onReply(context.self, refused);
        } else {
            sendToOthers(queue, ask);
            if (!context.safeguards.has(Safeguard.PAIR_HAS_SYNCED)) {
                sendOffers(queue, ask);
            }
        }
    }

    /// Lets the callers' nodes complete a read or accept round for which the local acceptor has voted. A batch with
    /// notices is not offered, so that a client cannot get its reply long before they are published.
    private void sendOffers(KeyQueue queue, PaxosMessage.Ask ask) {
        if (!(ask instanceof PaxosMessage.Prepare) && queue.effects.notices().isEmpty()) {
            addRoundTime(queue, ask);
            shortcuts.sendOffers(queue.batch, queue.key, queue.round.latest().ballot());
        }
    }

    private void sendToOthers(KeyQueue queue, PaxosMessage.Ask ask) {
        queue.retryNanos = context.nextResendNanos(queue.resends++);
        List<NodeId> replicas = context.allNodes();
        for (int index = 0; index < replicas.size(); index++) {
            if (!replicas.get(index).equals(context.self) && !queue.round.hasAgreed(index)) {
                context.step.send(replicas.get(index), ask);
            }
        }
    }

    void onReply(NodeId from, PaxosMessage.Answer answer) {
        if (answer instanceof PaxosMessage.Refused refused) {
            observe(refused.promised());
            if (context.step.isFar(from) && refused.promised().proposer() != proposerId) {
                farPromise = farPromise.max(refused.promised());
            }
        } else if (answer instanceof PaxosMessage.Promised promised) {
            purgeHistory = purgeHistory.merge(promised.purgeHistory());
        }
        KeyQueue queue = byRequestId.get(answer.requestId());
        if (queue == null) {
            return;
        } else if (answer instanceof PaxosMessage.Refused) {
            context.step.count(PaxosMeter.Event.CONFLICT);
        }
        Invariant.check(
                queue.ask != null && queue.ask.requestId() == answer.requestId(),
                "a reply must count only for the round that requested it");
        queue.round = queue.round.afterReply(from, answer, context.replicas(), context.safeguards);
        switch (queue.round.state()) {
            case OPEN -> {
                if (from.equals(context.self)) {
                    sendOffers(queue, Objects.requireNonNull(queue.ask));
                }
            }
            case FAILED -> onRoundFailed(queue);
            case SUCCEEDED -> onRoundSucceeded(queue, queue.round.latest(), endRound(queue));
        }
    }

    private PaxosMessage.Ask endRound(KeyQueue queue) {
        PaxosMessage.Ask ask = Objects.requireNonNull(queue.ask);
        byRequestId.remove(ask.requestId());
        queue.ask = null;
        queue.round = NO_ROUND;
        if (queue.isLarge) {
            node.largeRounds.release(ask.requestId());
        }
        addRoundTime(queue, ask);
        return ask;
    }

    /// Adds the time of the current round that has not been counted yet to the commands of its batch.
    private void addRoundTime(KeyQueue queue, PaxosMessage.Ask ask) {
        long nanos = Math.max(0, context.step.arrivedNanos() - queue.roundStartNanos);
        queue.roundStartNanos += nanos;
        queue.batch.forEach(command -> command.addRoundTime(ask, nanos));
    }

    private void onRoundFailed(KeyQueue queue) {
        endRound(queue);
        queue.isPaused = ++queue.failures > QUICK_RETRIES;
        if (queue.isPaused) {
            queue.retryNanos = context.step.now().nanos() + random.nextLong(context.timeoutNanos(BACKOFF_MILLIS));
        } else {
            readyQueues.add(queue);
        }
    }

    private void onRoundSucceeded(KeyQueue queue, Proposal latest, PaxosMessage.Ask ask) {
        if (ask instanceof PaxosMessage.Prepare prepare) {
            Register register = execute(queue, latest);
            // The value that the prepare found may not be chosen yet, so it must be accepted again even if nothing
            // changes.
            boolean mustReaccept = latest.exists() && context.safeguards.has(Safeguard.REACCEPT_FOUND_VALUE);
            if (register.isChanged() || mustReaccept || queue.rewrites()) {
                startAccept(queue, register, prepare.ballot(), latest);
                return;
            }
        }
        commands.sendReplies(queue.batch, queue.key, queue.effects, ask.requestId());
        finishBatch(queue, latest);
    }

    private void finishBatch(KeyQueue queue, @Nullable Proposal chosen) {
        Invariant.check(queue.ask == null, "a batch must not end during a round");
        List<Reader> readers = List.copyOf(queue.readers);
        queue.readers.clear();
        queue.batch.clear();
        queue.failures = 0;
        queue.isPaused = false;
        queue.lastProposedBallot = null;
        if (queue.waiting.isEmpty() && queue.waitingReaders.isEmpty()) {
            queues.remove(queue.key);
        } else {
            readyQueues.add(queue);
        }
        readers.forEach(reader -> reader.callback().accept(chosen));
    }

    void tick() {
        Now now = context.step.now();
        for (KeyQueue queue : List.copyOf(queues.values())) {
            PaxosMessage.Ask ask = queue.ask;
            if ((ask == null && !queue.isPaused) || !now.hasReached(queue.retryNanos)) {
                continue;
            }
            if (now.hasReached(queue.deadlineNanos)) {
                if (ask != null) {
                    endRound(queue);
                }
                finishBatch(queue, null);
            } else if (ask == null) {
                queue.isPaused = false;
                readyQueues.add(queue);
            } else {
                sendToOthers(queue, ask);
            }
        }
    }
}
