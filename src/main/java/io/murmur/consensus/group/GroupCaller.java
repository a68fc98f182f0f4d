package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.Answered;
import io.murmur.consensus.group.GroupMessage.Declined;
import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Brings the commands of a node's clients to the leader of a group, and sends them again until they are
/// answered. Not thread-safe.
///
/// Commands of one connection are answered in their order. What is sent again is sent together with all that came
/// later on its connection; answers that those have had by then do not count, since they may have run before it.
///
/// The timeout of a command runs while nothing moves. It starts anew when the oldest open command is answered, and it
/// rests while the leader is busy. A command that has timed out may still be on its way. The next commands are logged
/// with a floor above its number, so it takes effect before them or never.
public final class GroupCaller implements Requester {

    /// A call without an answer. Those of one connection are linked.
    private static final class Open {
        private final GroupRequest call;
        private final GroupMessage.@Nullable Waiter waiter;
        private final long number;
        private final long sinceNanos;
        private final int timeoutMillis;
        private @Nullable Open previous;
        private @Nullable Open next;
        private int attempt;
        private boolean isSent;
        private boolean mayHaveRun;
        private long sentNanos;
        private @Nullable Departure sentIn;
        private @Nullable Reply reply;
        private @Nullable Served served;

        private Open(
                GroupRequest call,
                GroupMessage.@Nullable Waiter waiter,
                long number,
                long sinceNanos,
                int timeoutMillis) {
            this.waiter = waiter;
            this.call = call;
            this.number = number;
            this.sinceNanos = sinceNanos;
            this.timeoutMillis = timeoutMillis;
        }
    }

    private record Entry(long term, long index) {}

    /// Replicas keep an answer until a later command of its caller is logged. After one this large, that is seen to.
    private static final long LARGE_ANSWER_BYTES = 128 << 10;

    /// No client has its id or its connection.
    private static final GroupRequest RELEASE =
            new GroupRequest(Long.MIN_VALUE, Long.MIN_VALUE, 0, new GroupOperation.Command(Request.of("PING")));

    private static final int VAIN_MAX = 5;
    private static final int ANNOUNCED_MAX = 128;
    private static final long NANOS_PER_MILLI = 1_000_000;
    /// After so many times its patience a caller sends a command again to a leader that answers others.
    private static final int LOST_AFTER = 3;

    /// A start number that is taken over grows by up to this, so that two processes of a node choose different ones.
    private static final long START_SPREAD = 1 << 20;

    private Caller self;

    private final CallerSettings settings;
    /// In the order of their numbers.
    private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();

    private final LookupTable<Long, Open> lastOfConnection = new LookupTable<>();
    private final BlockedCalls blocked;

    /// The last entries whose notices were delivered.
    private final TreeSet<Entry> announced =
            new TreeSet<>(Comparator.comparingLong(Entry::term).thenComparingLong(Entry::index));

    private List<NodeId> members;
    private NodeId target;
    private long lastNumber;

    /// The number of a command whose large answer replicas may still keep; 0 if there is none.
    private long lastLarge;

    private boolean isDeclined;
    /// How often the target has declined without naming a leader.
    private int vainly;
    private long againNanos;
    /// When the target was heard last.
    private long heardNanos;

    /// When the oldest open command was last answered.
    private long progressNanos;

    /// When the target was last known to be busy, or `progressNanos` if that is later.
    private long busyNanos;

    /// The greatest number that was answered. Leaders take the commands of a node in their order.
    private long lastAnswered;

    /// Commands are logged until one with a greater number is answered; 0 if no command has timed out since.
    private long fence;

    /// @param members the replicas of the group; the one that leads whenever it can is the first
    public GroupCaller(Caller self, List<NodeId> members, CallerSettings settings) {
        this.self = self;
        this.members = List.copyOf(members);
        this.settings = settings;
        this.target = members.getFirst();
        this.blocked = new BlockedCalls(this::begin, settings.safeguards());
    }

    @Override
    public void follow(List<NodeId> next, CallerStep step) {
        members = List.copyOf(next);
        if (!members.contains(target)) {
            turnTo(members.getFirst(), step);
        }
    }

    @Override
    public boolean needsTicks() {
        return !open.isEmpty() || !blocked.isEmpty() || lastLarge != 0;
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
        if (open.isEmpty()) {
            heardNanos = step.now().nanos();
            againNanos = heardNanos;
            noteProgress(step);
        }
        Open one = new Open(call, waiter, ++lastNumber, step.now().nanos(), timeoutMillis);
        // What may have run is logged, though it changes nothing.
        one.mayHaveRun = call.id() == RELEASE.id();
        Open previous = lastOfConnection.put(call.connection(), one);
        if (previous != null) {
            previous.next = one;
            one.previous = previous;
        }
        open.put(one.number, one);
        if (!step.isReachable(target)) {
            turnTo(nextTarget(step), step);
        }
        // Behind one that has to be sent again it would be declined.
        if (previous == null || previous.isSent) {
            send(one, step);
        }
    }

    private void send(Open one, CallerStep step) {
        one.attempt++;
        one.isSent = true;
        one.sentNanos = step.now().nanos();
        one.sentIn = step.departure();
        GroupRequest call = one.call;
        step.send(
                target,
                new Submit(
                        new Name(self, one.number, one.attempt),
                        oldest().number,
                        one.previous == null ? 0 : one.previous.number,
                        mustBeLogged(one),
                        call.client(),
                        one.waiter,
                        call.operation()));
    }

    /// Whether an unanswered attempt, of this command or an earlier one, could otherwise run after it.
    private boolean mustBeLogged(Open one) {
        Safeguards safeguards = settings.safeguards();
        return one.mayHaveRun
                || (fence != 0 && safeguards.has(Safeguard.FENCE_AFTER_TIMEOUT))
                || (one.previous != null && one.previous.mayHaveRun && safeguards.has(Safeguard.LOG_BEHIND_RESENT));
    }

    private Open oldest() {
        return open.values().iterator().next();
    }

    private void noteProgress(CallerStep step) {
        progressNanos = step.now().nanos();
        busyNanos = progressNanos;
    }

    @Override
    public void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step) {
        if (from.equals(target)) {
            heardNanos = step.now().nanos();
        }
        switch (message) {
            case GroupMessage.Decided _ -> {}
            case GroupMessage.Woken(var waiter) -> blocked.wake(waiter, step);
            case GroupMessage.Announced entry -> deliver(entry, step);
            case GroupMessage.Found(var leader) -> {
                if (!leader.equals(target) && step.isReachable(leader) && isSilent(step)) {
                    turnTo(leader, step);
                }
            }
            case Answered answered -> {
                Open one = find(answered.name());
                if (one != null) {
                    one.reply = answered.reply();
                    one.served = servedBy(from, answered, Objects.requireNonNull(one.sentIn), step);
                    lastAnswered = Math.max(lastAnswered, one.number);
                    fence = one.number > fence ? 0 : fence;
                    if (one.number == oldest().number) {
                        noteProgress(step);
                    }
                    answerInOrder(one, step);
                }
            }
            case GroupMessage.Outdated(var name, var mayHaveRun, var start) -> {
                Open one = find(name);
                if (one != null) {
                    one.mayHaveRun |= mayHaveRun;
                    startAbove(start, one, step);
                }
            }
            case Declined(var name, var mayHaveRun, var leader) -> {
                Open one = find(name);
                if (one != null) {
                    one.mayHaveRun |= mayHaveRun;
                    sendAgain(one);
                    decline(from, leader, step);
                }
            }
        }
    }

    private Served servedBy(NodeId leader, Answered answered, Departure sentIn, CallerStep step) {
        Served served = Served.of(leader, answered);
        long now = step.now().nanos();
        long left = sentIn.leftNanos(now);
        return leader.equals(self.node()) ? served : served.overLink(now - left, step.replyArrivedNanos() - left);
    }

    /// Goes on under a start number above that of an earlier process. A leader would not recognise a command under
    /// its new name, so only the refused one is sent again, and only if it has surely not run.
    private void startAbove(long start, Open refused, CallerStep step) {
        refused.isSent = false;
        boolean isKept = !refused.mayHaveRun && refused.previous == null;
        for (Open one : List.copyOf(open.values())) {
            if (!isKept || one.number != refused.number) {
                giveUp(one, step);
            }
        }
        self = new Caller(self.node(), start + 1 + self.start() % START_SPREAD);
        sendOpen(step);
    }

    /// A new leader repeats what it does not know to be announced. An entry that is too old to tell is dropped.
    private void deliver(GroupMessage.Announced entry, CallerStep step) {
        Entry name = new Entry(entry.term(), entry.index());
        boolean isNew = announced.add(name)
                && (announced.size() <= ANNOUNCED_MAX
                        || !announced.removeFirst().equals(name));
        if (isNew || !settings.safeguards().has(Safeguard.ANNOUNCE_ONCE)) {
            entry.notices().forEach(step::deliver);
        }
    }

    private void decline(NodeId from, @Nullable NodeId leader, CallerStep step) {
        if (isDeclined || !from.equals(target)) {
            // What an earlier target declines late has to be sent again, too.
            isDeclined = true;
            return;
        }
        isDeclined = true;
        if (leader != null && !leader.equals(from) && step.isReachable(leader)) {
            againNanos = step.now().nanos();
            target = leader;
            return;
        }
        againNanos = step.now().nanosAfterMillis(settings.pauseMillis());
        if (++vainly % VAIN_MAX == 0) {
            // It may be unable to lead.
            target = nextTarget(step);
        }
    }

    /// The call that a message is about; null if it is about an earlier attempt.
    private @Nullable Open find(Name name) {
        Open one = name.caller().equals(self) ? open.get(name.number()) : null;
        return one != null && one.attempt == name.attempt() && one.isSent ? one : null;
    }

    private void answerInOrder(Open first, CallerStep step) {
        Open one = first;
        while (one != null && one.previous == null && one.reply != null && one.served != null) {
            Open next = remove(one);
            lastLarge = Replies.weightOf(one.reply) > LARGE_ANSWER_BYTES ? Math.max(lastLarge, one.number) : lastLarge;
            if (one.waiter != null) {
                blocked.answered(one.call.id(), one.reply, one.served, one.mayHaveRun, step);
            } else if (one.call.id() != RELEASE.id()) {
                step.answer(one.call.id(), one.reply, one.served);
            }
            one = next;
        }
    }

    /// @return the next one on the same connection
    private @Nullable Open remove(Open one) {
        open.remove(one.number);
        if (one.next != null) {
            one.next.previous = one.previous;
        } else {
            lastOfConnection.remove(one.call.connection());
        }
        if (one.previous != null) {
            one.previous.next = one.next;
            if (one.next == null) {
                lastOfConnection.put(one.call.connection(), one.previous);
            }
        }
        // A removed command that has reached the old generation must not keep later ones from being collected.
        Open next = one.next;
        one.next = null;
        return next;
    }

    /// This call, and those behind it on its connection, are sent again.
    private static void sendAgain(Open first) {
        first.isSent = false;
        for (Open one = first.next; one != null; one = one.next) {
            one.mayHaveRun |= one.isSent;
            one.isSent = false;
            one.reply = null;
        }
    }

    @Override
    public void tick(CallerStep step) {
        if (step.isDelayed(target)) {
            busyNanos = step.now().nanos();
        }
        endOverdue(step);
        for (Open one : open.values()) {
            if (step.now().nanos() - one.sinceNanos < LOST_AFTER * patienceNanos()) {
                break;
            } else if (waitedNanos(one, step) >= LOST_AFTER * patienceNanos()) {
                one.mayHaveRun = true;
                sendAgain(one);
                isDeclined = true;
            }
        }
        if (!step.isReachable(target)) {
            turnTo(nextTarget(step), step);
        } else if (isSilent(step)) {
            seek(step);
        } else if (isDeclined && step.now().hasReached(againNanos)) {
            sendOpen(step);
        }
        blocked.tick(target, step);
        if (lastLarge != 0 && (open.isEmpty() || oldest().number > lastLarge)) {
            lastLarge = 0;
            begin(RELEASE, null, LOST_AFTER * settings.patienceMillis(), step);
        }
    }

    /// Commands time out in the order of their numbers, so the floor passes each of them at once.
    private void endOverdue(CallerStep step) {
        while (!open.isEmpty() && isOverdue(oldest(), step)) {
            Open next = giveUp(oldest(), step);
            if (next != null && next.reply != null) {
                answerInOrder(next, step);
            } else if (next != null && next.isSent) {
                // It was sent with a floor that still lets the abandoned command run.
                next.mayHaveRun = true;
                sendAgain(next);
                isDeclined = true;
            }
        }
    }

    private boolean isOverdue(Open one, CallerStep step) {
        long now = step.now().nanos();
        long waited = Math.min(now - one.sinceNanos, now - progressNanos);
        long timeout = one.timeoutMillis * NANOS_PER_MILLI;
        return waited >= timeout
                && (now - busyNanos >= timeout || waited >= timeout + settings.busyMillisMax() * NANOS_PER_MILLI);
    }

    /// @return the next one on the same connection
    private @Nullable Open giveUp(Open one, CallerStep step) {
        blocked.end(one.call.id());
        if (one.call.id() != RELEASE.id()) {
            boolean mayHaveRun = one.mayHaveRun || one.isSent;
            fence = mayHaveRun ? lastNumber : fence;
            step.giveUp(one.call.id(), mayHaveRun);
        }
        return remove(one);
    }

    private long patienceNanos() {
        return settings.patienceMillis() * NANOS_PER_MILLI;
    }

    private long waitedNanos(Open one, CallerStep step) {
        long now = step.now().nanos();
        // A command that was passed over does not wait in line at a busy leader: it may be lost.
        long restedNanos = one.number < lastAnswered && one.attempt == 1 ? progressNanos : busyNanos;
        return one.isSent && one.reply == null ? Math.min(now - one.sentNanos, now - restedNanos) : 0;
    }

    /// Whether the target has answered nothing for some time, though it was asked.
    private boolean isSilent(CallerStep step) {
        return step.now().nanos() - heardNanos >= patienceNanos()
                && open.values().stream().anyMatch(one -> waitedNanos(one, step) >= patienceNanos());
    }

    /// Commands may be large, and the target may only be busy with them. So nobody else is sent them before he
    /// leads.
    private void seek(CallerStep step) {
        if (step.now().hasReached(againNanos)) {
            againNanos = step.now().nanosAfterMillis(settings.pauseMillis());
            members.stream()
                    .filter(member -> !member.equals(target) && step.isReachable(member))
                    .forEach(member -> step.send(member, new GroupMessage.Seek()));
        }
    }

    /// The first reachable replica behind the one that was asked.
    private NodeId nextTarget(CallerStep step) {
        int from = members.indexOf(target);
        for (int i = 1; i <= members.size(); i++) {
            NodeId member = members.get((from + i) % members.size());
            if (step.isReachable(member)) {
                return member;
            }
        }
        return target;
    }

    private void turnTo(NodeId next, CallerStep step) {
        target = next;
        heardNanos = step.now().nanos();
        for (Open one : open.values()) {
            if (one.isSent && one.reply == null) {
                one.mayHaveRun = true;
                sendAgain(one);
            }
        }
        sendOpen(step);
    }

    private void sendOpen(CallerStep step) {
        isDeclined = false;
        for (Open one : open.values()) {
            if (!one.isSent) {
                send(one, step);
            }
        }
    }
}
