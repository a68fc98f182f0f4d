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
/// | changes nothing, and a majority holds the same ballot as this replica | read |
/// | changes a key that this proposer has written last | accept |
/// | any other | prepare, accept |
final class Proposer {

    static final int GIVE_UP_MILLIS = 10_000;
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
    interface OwnAcceptor {
        PaxosMessage.Answer ask(PaxosMessage.Ask ask);
    }

    /// A request from another part of the replica for the chosen value of a register.
    ///
    /// @param rewrites whether the value must be accepted again even if it is already chosen, so that all replicas
    ///     get it
    /// @param then receives the chosen value, or null if no majority has replied in time
    private record Reader(boolean rewrites, Consumer<@Nullable Proposal> then) {}

    /// The work on one key: the batch in progress, its current round, and the commands that wait for the next batch.
    private static final class Line {
        private final Key key;
        private final ArrayDeque<Command> waiting = new ArrayDeque<>(2);
        private final List<Reader> waitingReaders = new ArrayList<>();
        private final List<Command> batch = new ArrayList<>();
        private final List<Reader> readers = new ArrayList<>();
        private Execution.Effects effects = new Execution.Effects();

        /// The last ballot under which the batch was proposed.
        private @Nullable Ballot proposed;

        /// The request of the current round, or null between rounds.
        private PaxosMessage.@Nullable Ask ask;

        private Round round = NO_ROUND;
        private boolean isPaused;
        private int failures;
        private int resends;
        private boolean isLarge;
        private long askedNanos;
        private long againNanos;
        private long giveUpNanos;

        private Line(Key key) {
            this.key = key;
        }

        private boolean rewrites() {
            return !readers.isEmpty() && readers.stream().anyMatch(Reader::rewrites);
        }
    }

    private final Site site;
    private final Acceptor acceptor;
    private final OwnAcceptor own;
    private final Commands commands;
    private final PaxosNode node;
    private final RandomGenerator random;

    private final Map<Key, Line> lines = new LinkedHashMap<>();
    private final LookupTable<Long, Line> asked = new LookupTable<>();
    private final ArrayDeque<Line> ready = new ArrayDeque<>();

    /// The keys with large registers that are waiting for other large rounds to end.
    private final ArrayDeque<Line> large = new ArrayDeque<>();

    /// The highest ballot that this proposer has used or seen.
    private Ballot highest = Ballot.NONE;
    private Forgotten forgotten = Forgotten.NONE;
    private long id;

    Proposer(Site site, Acceptor acceptor, OwnAcceptor own, Commands commands, PaxosSupplies supplies) {
        this.site = site;
        this.acceptor = acceptor;
        this.own = own;
        this.commands = commands;
        this.node = supplies.node();
        this.random = supplies.random();
        this.id = random.nextLong();
    }

    boolean isIdle() {
        return lines.isEmpty();
    }

    /// Records a ballot that another proposer has used, so that the next prepare uses a higher one.
    void observe(Ballot ballot) {
        highest = highest.max(ballot);
    }

    /// Restarts the running rounds when a new epoch begins. The majorities of the new epoch have promised nothing, so
    /// the proposer takes a new id, which makes it prepare every key again.
    void restart() {
        id = random.nextLong();
        lines.values().stream().filter(line -> line.ask != null).toList().forEach(this::fail);
    }

    void submit(Key key, Command command) {
        lineOf(key).waiting.add(command);
    }

    /// Reads the chosen value of a register, and deletes any expired rows in it.
    void read(Key key, Consumer<@Nullable Proposal> then) {
        lineOf(key).waitingReaders.add(new Reader(false, then));
    }

    /// Reads the chosen value like [#read], and has it accepted again under a ballot later than `seen`.
    void rewrite(Key key, Ballot seen, Consumer<@Nullable Proposal> then) {
        observe(seen);
        lineOf(key).waitingReaders.add(new Reader(true, then));
    }

    private Line lineOf(Key key) {
        return lines.computeIfAbsent(key, _ -> {
            ready.add(new Line(key));
            return ready.getLast();
        });
    }

    /// Begins the rounds that are due, until the shard's batch is full.
    void endBatch() {
        while (!large.isEmpty() && site.step.hasRoom() && node.hasRoomForLargeRound(site.step.now())) {
            begin(large.remove());
        }
        while (!ready.isEmpty() && site.step.hasRoom()) {
            Line line = ready.remove();
            if (node.hasRoomForLargeRound(site.step.now())
                    || acceptor.held(line.key).state().length() <= SMALL_BYTES_MAX) {
                begin(line);
            } else {
                large.add(line);
            }
        }
    }

    private void begin(Line line) {
        if (line.failures == 0) {
            line.giveUpNanos = site.step.now().nanosAfterMillis(GIVE_UP_MILLIS);
        }
        while (!line.waiting.isEmpty() && line.batch.size() < BATCH_COMMANDS_MAX) {
            line.batch.add(line.waiting.remove());
        }
        line.readers.addAll(line.waitingReaders);
        line.waitingReaders.clear();
        Proposal held = acceptor.isVoter() ? acceptor.held(line.key) : Proposal.NONE;
        if (line.failures > 0 || line.rewrites() || !beginSingleRound(line, held)) {
            observe(acceptor.floor().max(held.ballot()));
            highest = new Ballot(highest.era(), highest.round() + 1, id, 0);
            site.step.count(PaxosMeter.Event.PREPARE);
            ask(
                    line,
                    new PaxosMessage.Prepare(site.nextQuestion(), site.epoch(), line.key, highest, held.ballot()),
                    held);
        }
    }

    /// Tries to handle the batch with a single read or accept round. Returns false if the batch needs a prepare.
    private boolean beginSingleRound(Line line, Proposal held) {
        boolean isOwn = held.exists() && held.ballot().proposer() == id;
        if (!isOwn && line.batch.stream().anyMatch(one -> one.use == Target.Use.WRITE)) {
            return false;
        }
        Register register = execute(line, held);
        if (!register.isChanged()) {
            site.step.count(PaxosMeter.Event.READ);
            ask(line, new PaxosMessage.Read(site.nextQuestion(), site.epoch(), line.key), held);
        } else if (isOwn) {
            accept(line, register, held.ballot().nextStep(), held);
        }
        return isOwn || !register.isChanged();
    }

    /// Executes the batch on the value `base`. If `base` is the batch's own earlier proposal, the commands that are
    /// recorded in it do not run again, so their side effects are kept.
    private Register execute(Line line, Proposal base) {
        if (!base.ballot().equals(line.proposed)) {
            line.effects = new Execution.Effects();
        }
        if (acceptor.tokenFloor() > forgotten.token()) {
            forgotten = new Forgotten(forgotten.marks(), acceptor.tokenFloor());
        }
        Register register = new Register(line.key, base);
        commands.execute(line.batch, register, forgotten, line.effects)
                .reversed()
                .forEach(line.waiting::addFirst);
        return register;
    }

    private void accept(Line line, Register register, Ballot ballot, Proposal base) {
        line.batch.forEach(one -> one.isProposed |= one.outcome.hasEffect());
        Invariant.check(ballot.proposer() == id, "a proposer must use only its own ballots of this epoch");
        Invariant.check(
                line.proposed == null || ballot.isAfter(line.proposed),
                "a retried batch must use a later ballot");
        line.proposed = ballot;
        long purgeMillis = site.step.now().wallMillis() + site.settings.purgeMillis();
        Proposal next = register.propose(ballot, base.version() + 1, purgeMillis);
        site.step.count(PaxosMeter.Event.ACCEPT);
        ask(line, new PaxosMessage.Accept(site.nextQuestion(), site.epoch(), line.key, next, writerOf(line)), next);
    }

    private static long writerOf(Line line) {
        long writer =
                line.batch.isEmpty() ? 0 : line.batch.getFirst().submit.client().writer();
        boolean isAlone = writer != 0
                && line.batch.stream().allMatch(one -> one.submit.client().writer() == writer)
                && line.effects.lookups().stream().noneMatch(Lookups::hasExpired);
        return isAlone ? writer : 0;
    }

    /// Starts a round. The local acceptor gets the request first, so its row always holds the last proposal of this
    /// proposer or a later one.
    private void ask(Line line, PaxosMessage.Ask ask, Proposal known) {
        Invariant.check(line.ask == null, "a key must have only one round at a time");
        line.ask = ask;
        line.round = Round.begin(known);
        line.isLarge = known.state().length() > SMALL_BYTES_MAX;
        if (line.isLarge) {
            node.beginLargeRound(ask.question(), known.state().length(), site.step.now());
        }
        line.resends = ask instanceof PaxosMessage.Accept && line.isLarge ? RESENDS_SKIPPED : 0;
        line.askedNanos = site.step.runningNanos();
        asked.put(ask.question(), line);
        if (acceptor.isVoter() && own.ask(ask) instanceof PaxosMessage.Refused refused) {
            answered(site.self, refused);
        } else {
            sendToOthers(line, ask);
        }
    }

    private void sendToOthers(Line line, PaxosMessage.Ask ask) {
        line.againNanos = site.resendNanos(line.resends++);
        List<NodeId> all = site.all();
        for (int place = 0; place < all.size(); place++) {
            if (!all.get(place).equals(site.self) && !line.round.hasAgreed(place)) {
                site.step.send(all.get(place), ask);
            }
        }
    }

    void answered(NodeId from, PaxosMessage.Answer answer) {
        if (answer instanceof PaxosMessage.Refused refused) {
            observe(refused.promised());
        } else if (answer instanceof PaxosMessage.Promised promised) {
            forgotten = forgotten.with(promised.forgotten());
        }
        Line line = asked.get(answer.question());
        if (line == null) {
            return;
        } else if (answer instanceof PaxosMessage.Refused) {
            site.step.count(PaxosMeter.Event.CONFLICT);
        }
        Invariant.check(
                line.ask != null && line.ask.question() == answer.question(),
                "a reply must count only for the round that requested it");
        line.round = line.round.on(from, answer, site.replicas(), site.safeguards);
        switch (line.round.state()) {
            case OPEN -> {}
            case FAILED -> fail(line);
            case SUCCEEDED -> succeed(line, line.round.latest(), endRound(line));
        }
    }

    private PaxosMessage.Ask endRound(Line line) {
        PaxosMessage.Ask ask = Objects.requireNonNull(line.ask);
        asked.remove(ask.question());
        line.ask = null;
        line.round = NO_ROUND;
        if (line.isLarge) {
            node.endLargeRound(ask.question());
        }
        long nanos = Math.max(0, site.step.arrivedNanos() - line.askedNanos);
        line.batch.forEach(one -> one.waited(ask, nanos));
        return ask;
    }

    private void fail(Line line) {
        endRound(line);
        line.isPaused = ++line.failures > QUICK_RETRIES;
        if (line.isPaused) {
            line.againNanos = site.step.now().nanosAfterMillis(random.nextInt(BACKOFF_MILLIS));
        } else {
            ready.add(line);
        }
    }

    private void succeed(Line line, Proposal latest, PaxosMessage.Ask ask) {
        if (ask instanceof PaxosMessage.Prepare prepare) {
            Register register = execute(line, latest);
            // The value that the prepare found may not be chosen yet, so it must be accepted again even if nothing
            // changes.
            boolean isFound = latest.exists() && site.safeguards.has(Safeguard.DECIDE_WHAT_WAS_FOUND);
            if (register.isChanged() || isFound || line.rewrites()) {
                accept(line, register, prepare.ballot(), latest);
                return;
            }
        }
        commands.answer(line.batch, line.key, line.effects, ask.question());
        end(line, latest);
    }

    private void end(Line line, @Nullable Proposal chosen) {
        Invariant.check(line.ask == null, "a batch must not end during a round");
        List<Reader> readers = List.copyOf(line.readers);
        line.readers.clear();
        line.batch.clear();
        line.failures = 0;
        line.isPaused = false;
        line.proposed = null;
        if (line.waiting.isEmpty() && line.waitingReaders.isEmpty()) {
            lines.remove(line.key);
        } else {
            ready.add(line);
        }
        readers.forEach(reader -> reader.then().accept(chosen));
    }

    void tick() {
        Now now = site.step.now();
        for (Line line : List.copyOf(lines.values())) {
            PaxosMessage.Ask ask = line.ask;
            if ((ask == null && !line.isPaused) || !now.hasReached(line.againNanos)) {
                continue;
            }
            if (now.hasReached(line.giveUpNanos)) {
                if (ask != null) {
                    endRound(line);
                }
                end(line, null);
            } else if (ask == null) {
                line.isPaused = false;
                ready.add(line);
            } else {
                sendToOthers(line, ask);
            }
        }
    }
}
