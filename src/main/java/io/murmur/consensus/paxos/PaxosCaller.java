package io.murmur.consensus.paxos;

import io.murmur.consensus.group.BlockedCalls;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.CallerSettings;
import io.murmur.consensus.group.CallerStep;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Requester;
import io.murmur.consensus.group.Served;
import io.murmur.engine.keyspace.HiddenKeys;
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

/// Sends the commands of a node's clients to a proposer of a group, and again until they are answered. It keeps
/// only the order of one connection on one key. Not thread-safe.
///
/// All callers choose the first voter that answers, so that one proposer has all commands for a key. If it falls
/// silent, the next voter gets the same commands under the same names, and each takes effect once.
///
/// A command that has timed out may still be chosen. So the caller then writes a *fence* into its register: a floor
/// above the command's number. Until that is done, all commands for the key carry the floor too.
public final class PaxosCaller implements Requester {

    /// No client has this id or connection.
    private static final long FENCE_ID = Long.MIN_VALUE;

    private static final int FENCE_MILLIS = 3_000;
    private static final int DOUBLINGS_MAX = 3;
    private static final int ANNOUNCED_MAX = 128;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// See `GroupCaller`.
    private static final long START_SPREAD = 1 << 20;

    /// The commands of one connection for one key.
    private record Sequence(long connection, Key key) {}

    /// A command without an answer.
    private static final class Open {
        private final GroupRequest call;
        private final GroupMessage.@Nullable Waiter waiter;
        private final long number;
        private final long untilNanos;
        private final Target target;

        /// The next command of its connection for the same key, which is sent when this one has ended.
        private @Nullable Open next;

        private boolean isHeld;
        private int attempt;

        /// How many attempts were left unanswered. They may take effect.
        private int unanswered;

        /// Null while it waits to be sent again.
        private @Nullable NodeId proposer;

        private long sentNanos;
        private boolean wasSilent;

        private Open(
                GroupRequest call, GroupMessage.@Nullable Waiter waiter, long number, long untilNanos, Target target) {
            this.call = call;
            this.waiter = waiter;
            this.number = number;
            this.untilNanos = untilNanos;
            this.target = target;
        }

        private Sequence sequence() {
            return new Sequence(call.connection(), target.key());
        }
    }

    private final CallerSettings settings;
    private final CommandTable table;
    private final Suspects suspects;
    private final PaxosMeter meter;
    private final BlockedCalls blocked;

    /// In the order of their numbers.
    private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();

    private final LookupTable<Sequence, Open> lastOfSequence = new LookupTable<>();

    /// The keys that need a fence, each with the number of the command that writes it.
    private final Map<Key, Long> fences = new TreeMap<>();

    /// The voters that cannot serve this group, each with the time until which they are passed over.
    private final Map<NodeId, Long> avoided = new TreeMap<>();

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
        this.table = node.table;
        this.suspects = suspects;
        this.meter = meter;
        this.blocked = new BlockedCalls(this::begin, settings.safeguards());
    }

    @Override
    public void follow(List<NodeId> next, CallerStep step) {
        voters = List.copyOf(next);
        avoided.clear();
    }

    @Override
    public void drop() {
        isDropped = true;
        fences.clear();
    }

    @Override
    public boolean needsTicks() {
        return !open.isEmpty() || !blocked.isEmpty();
    }

    @Override
    public void submit(GroupRequest call, int timeoutMillis, CallerStep step) {
        if (call.mayBlock()) {
            blocked.begin(call, timeoutMillis, step);
        } else {
            begin(call, null, timeoutMillis, step);
        }
    }

    private void begin(GroupRequest call, GroupMessage.@Nullable Waiter waiter, int timeoutMillis, CallerStep step) {
        Target target = Target.of(call.operation(), call.client().database(), table);
        Open one = new Open(call, waiter, ++lastNumber, step.now().nanosAfterMillis(timeoutMillis), target);
        open.put(one.number, one);
        Open earlier = lastOfSequence.put(one.sequence(), one);
        if (earlier == null) {
            send(one, step);
        } else {
            // The earlier read may be sent again, and would then see a later value than this one.
            earlier.next = one;
            one.isHeld = true;
        }
    }

    /// Returns the command that has waited for one that has ended; null if there is none.
    private @Nullable Open release(Open ended, CallerStep step) {
        Open next = ended.next;
        if (next == null) {
            lastOfSequence.remove(ended.sequence());
        } else {
            next.isHeld = false;
            next.sentNanos = step.now().nanos();
        }
        return next;
    }

    private void send(Open one, CallerStep step) {
        NodeId best = best(step);
        NodeId proposer = best != null ? best : voters.get(one.attempt % voters.size());
        one.proposer = proposer;
        one.sentNanos = step.now().nanos();
        one.wasSilent = false;
        var name = new GroupMessage.Name(self, one.number, ++one.attempt);
        GroupRequest call = one.call;
        step.send(
                proposer,
                new GroupMessage.Submit(
                        name, oldest().number, 0, mustBeStored(one), call.client(), one.waiter, call.operation()));
    }

    /// Whether an unanswered attempt, of this command or of an abandoned one, could otherwise run after it.
    private boolean mustBeStored(Open one) {
        Target target = one.target;
        return fences.containsKey(target.key())
                || (one.unanswered > 0
                        && target.use() != Target.Use.READ
                        && settings.safeguards().has(Safeguard.LOG_BEHIND_RESENT));
    }

    private Open oldest() {
        return open.values().iterator().next();
    }

    /// The first voter that is expected to answer; null if there is none.
    private @Nullable NodeId best(CallerStep step) {
        for (NodeId voter : voters) {
            Long until = avoided.get(voter);
            if (isAlive(voter, step) && (until == null || step.now().hasReached(until))) {
                return voter;
            }
        }
        return null;
    }

    private boolean isAlive(NodeId node, CallerStep step) {
        if (!step.isReachable(node)) {
            suspects.noteUnreachable(node, step.now());
            return false;
        }
        boolean isSuspect = suspects.has(node);
        if (isSuspect && suspects.isProbeDue(node, step.now())) {
            step.send(node, new GroupMessage.Seek());
        }
        return !isSuspect;
    }

    @Override
    public void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step) {
        switch (message) {
            case GroupMessage.Decided decided -> {
                Open one = find(decided.name());
                // A read has no effect, so the answer to any attempt will do.
                if (one != null && (one.target.use() == Target.Use.READ || isLastAttempt(one, decided.name()))) {
                    answer(one, from, decided, step);
                }
            }
            case GroupMessage.Declined(var name, var mayHaveRun, var proposer) ->
                withOpen(name, one -> {
                    one.unanswered += mayHaveRun ? 1 : 0;
                    one.proposer = null;
                    one.sentNanos = step.now().nanos();
                    if (proposer == null) {
                        avoid(from, step);
                    }
                });
            case GroupMessage.Outdated(var name, _, var start) -> withOpen(name, _ -> startAbove(start, step));
            case GroupMessage.Woken(var waiter) -> blocked.wake(waiter, step);
            case GroupMessage.Announced notices -> deliver(notices, step);
            case GroupMessage.Found _, GroupMessage.Answered _ -> {}
        }
    }

    private @Nullable Open find(GroupMessage.Name name) {
        return name.caller().equals(self) ? open.get(name.number()) : null;
    }

    /// An earlier attempt may have changed nothing, while the last one may still do so.
    private static boolean isLastAttempt(Open one, GroupMessage.Name name) {
        return one.attempt == name.attempt() && one.proposer != null;
    }

    private void withOpen(GroupMessage.Name name, Consumer<Open> action) {
        Open one = find(name);
        if (one != null && isLastAttempt(one, name)) {
            action.accept(one);
        }
    }

    private void avoid(NodeId node, CallerStep step) {
        avoided.put(node, step.now().nanosAfterMillis(settings.patienceMillis()));
    }

    private void answer(Open one, NodeId from, GroupMessage.Decided decided, CallerStep step) {
        open.remove(one.number);
        Open next = release(one, step);
        if (next != null) {
            send(next, step);
        }
        long awayNanos = step.replyArrivedNanos() - one.sentNanos;
        suspects.answered(awayNanos);
        if (one.call.id() == FENCE_ID) {
            fences.remove(one.target.key(), one.number);
        } else if (one.waiter != null) {
            blocked.answered(
                    one.call.id(), decided.reply(), servedBy(from, decided, awayNanos), one.unanswered > 0, step);
        } else {
            step.answer(one.call.id(), decided.reply(), servedBy(from, decided, awayNanos));
        }
    }

    private Served servedBy(NodeId proposer, GroupMessage.Decided decided, long awayNanos) {
        List<Span> rounds = new ArrayList<>(2);
        Span.add(rounds, Stage.READ, proposer, decided.readMicros() * NANOS_PER_MICRO);
        Span.add(rounds, Stage.PREPARE, proposer, decided.prepareMicros() * NANOS_PER_MICRO);
        Span.add(rounds, Stage.ACCEPT, proposer, decided.acceptMicros() * NANOS_PER_MICRO);
        long nanos = decided.micros() * NANOS_PER_MICRO;
        long ranNanos = decided.ranMicros() * NANOS_PER_MICRO;
        long roundNanos = (decided.readMicros() + decided.prepareMicros() + decided.acceptMicros()) * NANOS_PER_MICRO;
        long linkNanos = proposer.equals(self.node()) ? 0 : Math.max(0, awayNanos - nanos);
        return new Served(proposer, nanos, Math.max(0, nanos - ranNanos - roundNanos), ranNanos, linkNanos, rounds);
    }

    /// The network may deliver a message twice.
    private void deliver(GroupMessage.Announced notices, CallerStep step) {
        if (announced.add(List.of(notices.term(), notices.index()))) {
            notices.notices().forEach(step::deliver);
        }
        if (announced.size() > ANNOUNCED_MAX) {
            announced.removeFirst();
        }
    }

    /// Continues under a start number above that of an earlier process. No register would recognise the open
    /// commands under their new names, so they are given up.
    private void startAbove(long start, CallerStep step) {
        self = new Caller(self.node(), start + 1 + self.start() % START_SPREAD);
        List<Open> all = List.copyOf(open.values());
        open.clear();
        all.forEach(one -> giveUp(one, step));
    }

    @Override
    public void tick(CallerStep step) {
        // Commands time out in the order of their numbers, so the floor passes each of them at once.
        while (!open.isEmpty() && isOverdue(oldest(), step)) {
            giveUp(open.pollFirstEntry().getValue(), step);
        }
        for (Open one : open.values()) {
            NodeId proposer = one.proposer;
            if (proposer == null) {
                if (!one.isHeld && step.now().hasReached(one.sentNanos + settings.pauseMillis() * NANOS_PER_MILLI)) {
                    send(one, step);
                }
            } else if (isTakenOver(one, proposer, step) || isLost(one, proposer, step)) {
                one.unanswered++;
                send(one, step);
            }
        }
        if (!blocked.isEmpty()) {
            blocked.tick(Objects.requireNonNullElse(best(step), voters.getFirst()), step);
        }
    }

    private boolean isOverdue(Open one, CallerStep step) {
        boolean isBusy = one.proposer != null && step.isDelayed(one.proposer);
        return step.now().hasReached(one.untilNanos + (isBusy ? settings.busyMillisMax() * NANOS_PER_MILLI : 0));
    }

    /// Silence has to last for two ticks. After a pause of this process, the replies may only be waiting to be
    /// read.
    private boolean isTakenOver(Open one, NodeId proposer, CallerStep step) {
        int doublings = Math.min(one.unanswered + (step.isDelayed(proposer) ? 1 : 0), DOUBLINGS_MAX);
        boolean isSilent =
                !proposer.equals(self.node()) && suspects.isSilent(proposer, one.sentNanos, doublings, step.now());
        if (isSilent && one.wasSilent) {
            suspects.add(proposer, step.now());
        }
        one.wasSilent = isSilent;
        boolean isTaken = !(isAlive(proposer, step) && voters.contains(proposer)) && best(step) != null;
        if (isTaken) {
            meter.count(PaxosMeter.Event.TAKEOVER);
        }
        return isTaken;
    }

    /// A message may be lost. If that seems to happen twice, the proposer may be cut off from the other replicas.
    private boolean isLost(Open one, NodeId proposer, CallerStep step) {
        boolean isLost = !step.isDelayed(proposer)
                && step.now()
                        .hasReached(one.sentNanos
                                + ((settings.patienceMillis() * NANOS_PER_MILLI)
                                        << Math.min(one.unanswered, DOUBLINGS_MAX)));
        if (isLost && one.unanswered > 0) {
            avoid(proposer, step);
        }
        return isLost;
    }

    /// @param one it is no longer open
    private void giveUp(Open one, CallerStep step) {
        boolean mayHaveRun = one.unanswered > 0 || one.proposer != null;
        release(one, step);
        Target target = one.target;
        Key key = target.key();
        boolean needsFence;
        if (one.call.id() == FENCE_ID) {
            needsFence = fences.remove(key, one.number);
        } else {
            blocked.end(one.call.id());
            step.giveUp(one.call.id(), mayHaveRun);
            needsFence = mayHaveRun && target.use() != Target.Use.READ && !HiddenKeys.isHidden(key);
        }
        if (needsFence && !isDropped && settings.safeguards().has(Safeguard.FENCE_AFTER_TIMEOUT)) {
            fences.put(key, lastNumber + 1);
            var read = new GroupOperation.Command(
                    Request.ofBytes(Value.of("EXISTS").bytes(), key.name()));
            begin(new GroupRequest(FENCE_ID, FENCE_ID, key.database(), read), null, FENCE_MILLIS, step);
        }
    }
}
