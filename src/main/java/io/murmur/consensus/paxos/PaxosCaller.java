package io.murmur.consensus.paxos;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.Departure;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Requester;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the commands of a node's clients to a proposer of one group, and retries them until they have a reply or
/// time out. It preserves the order of commands only for the same connection and the same key. Not thread-safe.
///
/// All callers choose the first responsive voter, so that one proposer gets all commands for a key. If that proposer
/// stops responding, the next voter gets the same commands with the same numbers, and each command still takes effect
/// only once.
///
/// A write that has timed out may still be chosen later. The caller therefore writes a *barrier* to the write's
/// register. The barrier raises the lowest command number that the register accepts from this caller above the number
/// of that write. Until the barrier is chosen, all commands for the key raise that number too.
public final class PaxosCaller implements Requester {

    /// The request id and connection id of a barrier. No client uses this value.
    private static final long BARRIER_ID = Long.MIN_VALUE;

    private static final int BARRIER_TIMEOUT_MILLIS = 3_000;
    private static final int DOUBLINGS_MAX = 3;

    /// The round trips after which a silent proposer is suspected: one to reach it, a prepare and an accept.
    private static final int TAKEOVER_ROUND_TRIPS = 3;

    /// The round trips after which a reply is overdue. A command may also wait for the two rounds of an earlier batch.
    private static final int RESEND_ROUND_TRIPS = 5;

    private static final int ANNOUNCED_MAX = 128;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The range of the offset that [#raiseStartNumber] adds to a new *start number*, the number that tells the
    /// processes of one node apart. The offset makes two processes of a node choose different numbers.
    private static final long START_SPREAD = 1 << 20;

    /// Identifies the commands of one connection for one key, which are sent one at a time.
    private record Sequence(long connection, Key key) {}

    /// A command that is waiting for its reply.
    private static final class PendingCommand {
        private final GroupRequest request;
        private final GroupMessage.@Nullable Waiter waiter;
        private final long number;
        private final long submittedNanos;
        private final long deadlineNanos;
        private final Target target;

        /// The next command of the same connection for the same key. It is sent when this command has ended.
        private @Nullable PendingCommand next;

        /// Whether this command is waiting for an earlier command of its connection to end.
        private boolean isHeld;
        private int attempt;

        /// The number of attempts that got no reply. These attempts may still take effect.
        private int unansweredAttempts;

        /// The node that got the last attempt, or null while the command is waiting to be sent.
        private @Nullable NodeId proposer;

        private long sentNanos;
        private boolean wasSilent;

        /// When the last attempt left this node. Null until the first attempt.
        private @Nullable Departure departure;

        private PendingCommand(
                GroupRequest request,
                GroupMessage.@Nullable Waiter waiter,
                long number,
                long submittedNanos,
                long deadlineNanos,
                Target target) {
            this.request = request;
            this.waiter = waiter;
            this.number = number;
            this.submittedNanos = submittedNanos;
            this.deadlineNanos = deadlineNanos;
            this.target = target;
        }

        private Sequence sequence() {
            return new Sequence(request.connection(), target.key());
        }
    }

    private final CallerSettings settings;
    private final CommandTable commandTable;
    private final Suspects suspects;
    private final PaxosMeter meter;
    private final BlockedCalls blockedCalls;

    /// The pending commands, in the order of their numbers.
    private final LinkedHashMap<Long, PendingCommand> pending = new LinkedHashMap<>();

    private final LookupTable<Sequence, PendingCommand> lastOfSequence = new LookupTable<>();

    /// The keys that need a barrier, each with the number of the command that writes the barrier.
    private final Map<Key, Long> barriers = new TreeMap<>();

    /// The voters that cannot serve this group, each with the time until which it is skipped.
    private final Map<NodeId, Long> avoidedVoters = new TreeMap<>();

    /// The term and index of the most recent announcements, for detecting duplicates.
    private final LinkedHashSet<List<Long>> announced = new LinkedHashSet<>();
    private Caller self;
    private List<NodeId> voters;
    private long lastNumber;
    private boolean isDropped;

    public PaxosCaller(
            Caller self,
            List<NodeId> voters,
            CallerSettings settings,
            PaxosNode node,
            Suspects suspects,
            PaxosMeter meter) {
        this.self = self;
        this.voters = List.copyOf(voters);
        this.settings = settings;
        this.commandTable = node.commandTable;
        this.suspects = suspects;
        this.meter = meter;
        this.blockedCalls = new BlockedCalls(this::begin, settings.safeguards());
    }

    @Override
    public void updateVoters(List<NodeId> next, CallerStep step) {
        voters = List.copyOf(next);
        avoidedVoters.clear();
    }

    @Override
    public void onGroupDropped() {
        isDropped = true;
        barriers.clear();
    }

    @Override
    public boolean needsTicks() {
        return !pending.isEmpty() || !blockedCalls.isEmpty();
    }

    @Override
    public void submit(GroupRequest request, int timeoutMillis, CallerStep step) {
        if (request.mayBlock()) {
            blockedCalls.begin(request, timeoutMillis, step);
        } else {
            begin(request, null, timeoutMillis, step);
        }
    }

    private void begin(GroupRequest request, GroupMessage.@Nullable Waiter waiter, int timeoutMillis, CallerStep step) {
        Target target = Target.of(request.operation(), request.client().database(), commandTable);
        PendingCommand command = new PendingCommand(
                request, waiter, ++lastNumber, step.now().nanos(), step.now().nanosAfterMillis(timeoutMillis), target);
        pending.put(command.number, command);
        PendingCommand earlier = lastOfSequence.put(command.sequence(), command);
        if (earlier == null) {
            send(command, step);
        } else {
            // Hold the command back. The earlier one may be a read that is retried, and would then see a newer value
            // than this one.
            earlier.next = command;
            command.isHeld = true;
        }
    }

    /// Releases and returns the command that was waiting for `ended`, or returns null if there is none.
    private @Nullable PendingCommand releaseSuccessor(PendingCommand ended, CallerStep step) {
        PendingCommand next = ended.next;
        if (next == null) {
            lastOfSequence.remove(ended.sequence());
        } else {
            next.isHeld = false;
            next.sentNanos = step.now().nanos();
        }
        return next;
    }

    private void send(PendingCommand command, CallerStep step) {
        Invariant.check(!command.isHeld, "a command must wait for earlier commands of its connection on the same key");
        NodeId preferredProposer = preferredProposer(step);
        NodeId proposer = preferredProposer != null ? preferredProposer : voters.get(command.attempt % voters.size());
        command.proposer = proposer;
        command.sentNanos = step.now().nanos();
        command.departure = step.departure();
        command.wasSilent = false;
        var attemptId = new GroupMessage.AttemptId(self, command.number, ++command.attempt);
        GroupRequest request = command.request;
        if (command.target.use() != Target.Use.WRITE && !Target.isGroupTask(request.operation())) {
            // The sample is taken only now, so that it includes the earlier commands of the connection.
            step.sendSample(proposer, attemptId, command.target.key());
        }
        step.send(
                proposer,
                new GroupMessage.Submit(
                        attemptId,
                        // The next two arguments are the floor, and the predecessor. There is never a predecessor,
                        // because it is awaited here.
                        oldestPending().number,
                        0,
                        mustBeStored(command),
                        request.client(),
                        command.waiter,
                        request.operation()));
    }

    /// Returns whether the proposer must record this command in the register even if it changes nothing. Otherwise an
    /// unanswered attempt of this command, or of a command that has timed out, could run after it.
    private boolean mustBeStored(PendingCommand command) {
        Target target = command.target;
        return barriers.containsKey(target.key())
                || (command.unansweredAttempts > 0
                        && target.use() != Target.Use.READ
                        && settings.safeguards().has(Safeguard.LOG_BEHIND_RESENT));
    }

    private PendingCommand oldestPending() {
        return pending.values().iterator().next();
    }

    /// Returns the first voter that is expected to reply, or null if there is none.
    private @Nullable NodeId preferredProposer(CallerStep step) {
        for (NodeId voter : voters) {
            Long avoidedUntilNanos = avoidedVoters.get(voter);
            if (isAlive(voter, step) && (avoidedUntilNanos == null || step.now().hasReached(avoidedUntilNanos))) {
                return voter;
            }
        }
        return null;
    }

    private boolean isAlive(NodeId node, CallerStep step) {
        if (!step.isReachable(node)) {
            suspects.startProbation(node, step.now());
            return false;
        }
        boolean isSuspect = suspects.isSuspect(node);
        if (isSuspect && suspects.isProbeDue(node, step.now())) {
            step.send(node, new GroupMessage.AskLeader());
        }
        return !isSuspect;
    }

    @Override
    public void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step) {
        switch (message) {
            case GroupMessage.Decided decided -> {
                PendingCommand command = findPending(decided.attemptId());
                // A read has no effect, so the reply to any of its attempts is valid.
                if (command != null
                        && (command.target.use() == Target.Use.READ || isLastAttempt(command, decided.attemptId()))) {
                    // This node's replica passes on the replies that another proposer has offered.
                    boolean isLocal = from.equals(self.node());
                    complete(command, isLocal && command.proposer != null ? command.proposer : from, decided, step);
                }
            }
            case GroupMessage.Declined(var attemptId, var mayHaveRun, var proposer) ->
                ifLastAttempt(attemptId, command -> {
                    command.unansweredAttempts += mayHaveRun ? 1 : 0;
                    command.proposer = null;
                    command.sentNanos = step.now().nanos();
                    if (proposer == null) {
                        // A decline that names no proposer means that the replica cannot serve the group at the
                        // moment.
                        avoid(from, step);
                    }
                });
            case GroupMessage.Outdated(var attemptId, _, var start) ->
                ifLastAttempt(attemptId, _ -> raiseStartNumber(start, step));
            case GroupMessage.Woken(var waiter) -> blockedCalls.wake(waiter, step);
            case GroupMessage.Announced notices -> deliver(notices, step);
            case GroupMessage.KnownLeader _, GroupMessage.Answered _ -> {}
        }
    }

    private @Nullable PendingCommand findPending(GroupMessage.AttemptId attemptId) {
        return attemptId.caller().equals(self) ? pending.get(attemptId.number()) : null;
    }

    /// Returns whether `attemptId` is the command's latest attempt. The reply to an earlier attempt is not final: that
    /// attempt may have changed nothing, while the latest attempt may still change something.
    private static boolean isLastAttempt(PendingCommand command, GroupMessage.AttemptId attemptId) {
        return command.attempt == attemptId.attempt() && command.proposer != null;
    }

    private void ifLastAttempt(GroupMessage.AttemptId attemptId, Consumer<PendingCommand> action) {
        PendingCommand command = findPending(attemptId);
        if (command != null && isLastAttempt(command, attemptId)) {
            action.accept(command);
        }
    }

    private void avoid(NodeId node, CallerStep step) {
        avoidedVoters.put(node, step.now().nanosAfterMillis(settings.silenceTimeoutMillis()));
    }

    private void complete(PendingCommand command, NodeId from, GroupMessage.Decided decided, CallerStep step) {
        pending.remove(command.number);
        PendingCommand next = releaseSuccessor(command, step);
        if (next != null) {
            send(next, step);
        }
        suspects.recordReplyTime(step.replyArrivedNanos() - command.sentNanos);
        if (command.request.id() == BARRIER_ID) {
            barriers.remove(command.target.key(), command.number);
        } else if (command.waiter != null) {
            blockedCalls.onReply(
                    command.request.id(),
                    decided.reply(),
                    servedBy(from, decided, command, step),
                    command.unansweredAttempts > 0,
                    step);
        } else {
            step.answer(command.request.id(), decided.reply(), servedBy(from, decided, command, step));
        }
    }

    private Served servedBy(NodeId proposer, GroupMessage.Decided decided, PendingCommand command, CallerStep step) {
        List<Span> rounds = new ArrayList<>(2);
        Span.addIfNotEmpty(rounds, Stage.READ, proposer, decided.readMicros() * NANOS_PER_MICRO);
        Span.addIfNotEmpty(rounds, Stage.PREPARE, proposer, decided.prepareMicros() * NANOS_PER_MICRO);
        Span.addIfNotEmpty(rounds, Stage.ACCEPT, proposer, decided.acceptMicros() * NANOS_PER_MICRO);
        long nanos = decided.micros() * NANOS_PER_MICRO;
        long ranNanos = decided.ranMicros() * NANOS_PER_MICRO;
        long roundNanos = (decided.readMicros() + decided.prepareMicros() + decided.acceptMicros()) * NANOS_PER_MICRO;
        Served served = new Served(proposer, nanos, Math.max(0, nanos - ranNanos - roundNanos), ranNanos, 0, rounds);
        if (proposer.equals(self.node())) {
            return served;
        }
        long nowNanos = step.now().nanos();
        long sentNanos = Objects.requireNonNull(command.departure).sentNanos(nowNanos);
        // The reply to an earlier attempt of a read may have taken longer than the last attempt.
        long startNanos = decided.attemptId().attempt() == command.attempt ? sentNanos : command.submittedNanos;
        return served.withNetworkTime(nowNanos - startNanos, step.replyArrivedNanos() - sentNanos);
    }

    /// Delivers published messages and keyspace events to the subscribers. It drops duplicates, which the network can
    /// cause.
    private void deliver(GroupMessage.Announced notices, CallerStep step) {
        if (announced.add(List.of(notices.term(), notices.index()))) {
            notices.notices().forEach(step::deliver);
        }
        if (announced.size() > ANNOUNCED_MAX) {
            announced.removeFirst();
        }
    }

    /// Switches to a start number above `start`, which an earlier process of this node has used. The pending commands
    /// fail, because no register would recognize them under the new start number.
    private void raiseStartNumber(long start, CallerStep step) {
        self = new Caller(self.node(), start + 1 + self.start() % START_SPREAD);
        List<PendingCommand> abandoned = List.copyOf(pending.values());
        pending.clear();
        abandoned.forEach(command -> giveUp(command, step));
    }

    @Override
    public void tick(CallerStep step) {
        // Commands time out in the order of their numbers. The lowest pending number thus passes each of them
        // immediately.
        while (!pending.isEmpty() && isOverdue(oldestPending(), step)) {
            giveUp(pending.pollFirstEntry().getValue(), step);
        }
        long roundTripNanos = longestRoundTripNanos(step);
        for (PendingCommand command : pending.values()) {
            NodeId proposer = command.proposer;
            if (proposer == null) {
                if (!command.isHeld
                        && step.now().hasReached(command.sentNanos + settings.retryDelayMillis() * NANOS_PER_MILLI)) {
                    send(command, step);
                }
            } else if (needsTakeover(command, proposer, roundTripNanos, step)
                    || isLost(command, proposer, roundTripNanos, step)) {
                command.unansweredAttempts++;
                send(command, step);
            }
        }
        if (!blockedCalls.isEmpty()) {
            blockedCalls.tick(Objects.requireNonNullElse(preferredProposer(step), voters.getFirst()), step);
        }
    }

    /// Returns the longest round trip to a voter. It also stands for the proposer's rounds, which this node does not
    /// measure.
    private long longestRoundTripNanos(CallerStep step) {
        long nanos = 0;
        for (NodeId voter : voters) {
            nanos = Math.max(nanos, step.roundTripNanos(voter));
        }
        return nanos;
    }

    private boolean isOverdue(PendingCommand command, CallerStep step) {
        boolean isBusy = command.proposer != null && step.isDelayed(command.proposer);
        return step.now().hasReached(command.deadlineNanos + (isBusy ? settings.busyMillisMax() * NANOS_PER_MILLI : 0));
    }

    /// Returns whether a command should move to another proposer, because its proposer is silent, unreachable or no
    /// longer a voter. The silence must last for two ticks, because after a pause of this process the replies may
    /// simply be unread.
    private boolean needsTakeover(PendingCommand command, NodeId proposer, long roundTripNanos, CallerStep step) {
        int doublings = Math.min(command.unansweredAttempts + (step.isDelayed(proposer) ? 1 : 0), DOUBLINGS_MAX);
        long networkNanos = TAKEOVER_ROUND_TRIPS * roundTripNanos;
        boolean isSilent = !proposer.equals(self.node())
                && suspects.isSilent(proposer, command.sentNanos, networkNanos, doublings, step.now());
        if (isSilent && command.wasSilent) {
            suspects.add(proposer, step.now());
        }
        command.wasSilent = isSilent;
        boolean needsTakeover =
                !(isAlive(proposer, step) && voters.contains(proposer)) && preferredProposer(step) != null;
        if (needsTakeover) {
            meter.count(PaxosMeter.Event.TAKEOVER);
        }
        return needsTakeover;
    }

    /// Returns whether a reply is overdue, so that a message was probably lost. If this happens twice, the
    /// proposer is skipped for a while, because it may be cut off from the other replicas.
    private boolean isLost(PendingCommand command, NodeId proposer, long roundTripNanos, CallerStep step) {
        long timeoutNanos =
                Math.max(settings.silenceTimeoutMillis() * NANOS_PER_MILLI, RESEND_ROUND_TRIPS * roundTripNanos)
                        << Math.min(command.unansweredAttempts, DOUBLINGS_MAX);
        boolean isLost = !step.isDelayed(proposer) && step.now().hasReached(command.sentNanos + timeoutNanos);
        if (isLost && command.unansweredAttempts > 0) {
            avoid(proposer, step);
        }
        return isLost;
    }

    /// Reports to the client that a command has no reply, and writes a barrier if the command may still take effect.
    ///
    /// @param command a command that has already been removed from the pending commands
    private void giveUp(PendingCommand command, CallerStep step) {
        boolean mayHaveRun = command.unansweredAttempts > 0 || command.proposer != null;
        releaseSuccessor(command, step);
        Target target = command.target;
        Key key = target.key();
        boolean needsBarrier;
        if (command.request.id() == BARRIER_ID) {
            needsBarrier = barriers.remove(key, command.number);
        } else {
            blockedCalls.remove(command.request.id());
            step.giveUp(command.request.id(), mayHaveRun);
            needsBarrier = mayHaveRun && target.use() != Target.Use.READ && !HiddenKeys.isHidden(key);
        }
        if (needsBarrier && !isDropped && settings.safeguards().has(Safeguard.FENCE_AFTER_TIMEOUT)) {
            // The barrier is an `EXISTS`. The entry in `barriers` makes the proposer store it, and `begin` gives it
            // the next number.
            barriers.put(key, lastNumber + 1);
            var barrierOperation = new GroupOperation.Command(
                    Request.ofBytes(Value.of("EXISTS").bytes(), key.name()));
            begin(
                    new GroupRequest(BARRIER_ID, BARRIER_ID, key.database(), barrierOperation),
                    null,
                    BARRIER_TIMEOUT_MILLIS,
                    step);
        }
    }
}
