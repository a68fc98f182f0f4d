package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.Invariant;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.NumberedQueue;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sends the commands of a node's clients to the leader of one Raft group, and resends them until they get a reply or
/// time out. This is the client's side of a group. `LeaderTerm` is the leader's side, and explains the protocol as a
/// whole. Used only on the shard's thread.
///
/// ## Finding the leader
///
/// Commands go to the *target*, the replica that this caller believes to be the leader. The target changes when it
/// becomes unreachable, names another leader, or keeps declining commands. If the target is only silent, the caller
/// first asks the other replicas which node leads. An idle caller also adopts a new leader that the replica on its
/// own node has learned of, which saves its next command a round trip.
///
/// ## Order
///
/// The caller numbers its commands, and a command is *open* until its client has a reply or a timeout. The commands
/// of one connection get their replies in order. When a command is resent, all later commands of its connection are
/// resent too. Any replies that these later commands already have are discarded, because they may have been executed
/// before the resent command.
///
/// Short reads that arrive together need no numbers if this node has a replica, see [ReadRuns]. Short
/// writes of one connection share a number, see [CombinedCommands].
///
/// ## Timeouts
///
/// A command's timeout counts only time without progress. It restarts whenever the oldest open command gets a reply,
/// and it is extended while the leader is busy.
///
/// A command that has timed out may still be in flight. Each command carries the caller's *floor*, the lowest number
/// that is still open, and leaders drop commands below a floor that they know. After a timeout, the caller asks the
/// leader to log the following commands, which puts the new floor into the log. The command that timed out therefore
/// takes effect before them or never.
public final class GroupCaller implements Requester {

    /// A command whose client has no reply yet. The open commands of one connection form a doubly linked list.
    private static final class OpenCommand {
        private final GroupRequest request;
        private final GroupMessage.@Nullable Waiter waiter;
        private final long number;
        private final long submittedNanos;
        private final int timeoutMillis;
        /// The run in which this read began, or null.
        private @Nullable DissolvedRun run;
        private @Nullable OpenCommand previous;
        private @Nullable OpenCommand next;
        /// The number of times that the command has been sent.
        private int attempt;
        /// Whether the latest attempt still counts. False while the command waits to be sent or resent.
        private boolean isSent;
        /// Whether an earlier attempt may have been executed.
        private boolean mayHaveRun;
        private long sentNanos;
        private @Nullable Departure departure;
        /// The leader's reply. It is kept here until the earlier commands of the connection have their replies.
        private @Nullable Reply reply;
        private @Nullable Served served;

        private OpenCommand(
                GroupRequest request,
                GroupMessage.@Nullable Waiter waiter,
                long number,
                long submittedNanos,
                int timeoutMillis) {
            this.waiter = waiter;
            this.request = request;
            this.number = number;
            this.submittedNanos = submittedNanos;
            this.timeoutMillis = timeoutMillis;
        }
    }

    /// Identifies a log entry.
    private record EntryId(long term, long index) {}

    /// The reply size above which the caller sends [#RELEASE]. Replicas keep a logged reply in memory until a later
    /// command of the same caller is logged.
    private static final long LARGE_REPLY_BYTES = 128 << 10;

    /// A no-op that the leader logs, so that the replicas free a large reply. No client uses its request id or its
    /// connection id.
    private static final GroupRequest RELEASE =
            new GroupRequest(Long.MIN_VALUE, Long.MIN_VALUE, 0, new GroupOperation.Command(Request.of("PING")));

    /// The number of declines that name no other leader after which the caller tries the next replica.
    private static final int DECLINES_PER_TARGET = 5;
    /// The number of round trips for which the caller stays with a declining target. An election or a handover takes
    /// about that long.
    private static final int ELECTION_ROUND_TRIPS = 4;
    /// The number of entries that are remembered to detect duplicate announcements.
    private static final int ANNOUNCED_MAX = 128;
    private static final long NANOS_PER_MILLI = 1_000_000;
    /// A command without a reply counts as lost after this multiple of the silence timeout. It is then resent, even
    /// if the leader replies to other commands.
    private static final int LOST_AFTER_TIMEOUTS = 3;

    /// The maximum amount by which a new start number exceeds the required minimum. A *start number* tells the
    /// processes of one node apart, and grows with each restart. The offset is derived from the old start number,
    /// so that two processes of a node choose different numbers.
    private static final long START_SPREAD = 1 << 20;

    private Caller self;

    private final CallerSettings settings;
    /// The open commands by number. Timeouts bound the range of their numbers.
    private final NumberedQueue<OpenCommand> openCommands = new NumberedQueue<>();

    private final LookupTable<Long, OpenCommand> lastOfConnection = new LookupTable<>();
    private final BlockedCalls blockedCalls;
    private final CombinedCommands combined = new CombinedCommands();
    private final ReadRuns readRuns =
            new ReadRuns((request, timeoutMillis, run, step) -> open(request, null, timeoutMillis, run, step));

    /// The most recent entries whose notices were delivered to subscribers.
    private final TreeSet<EntryId> announcedEntries =
            new TreeSet<>(Comparator.comparingLong(EntryId::term).thenComparingLong(EntryId::index));

    private List<NodeId> members;
    /// The replica to which commands are sent.
    private NodeId target;
    /// The last leader that was adopted from the replica on this node, or null if there has been none.
    private @Nullable NodeId adoptedLeader;

    /// The number of the last command whose large reply the replicas may still keep, or 0 if there is none.
    private long lastLargeReplyNumber;

    /// Whether some commands wait to be resent at `retryNanos`.
    private boolean isResendPending;
    /// The number of consecutive times that a target has declined without naming another reachable leader.
    private int declineCount;
    /// The time of the first of those declines.
    private long firstDeclineNanos;
    /// The earliest time for resending commands, or for asking the other replicas for the leader.
    private long retryNanos;
    /// The time of the last message from the target.
    private long lastMessageNanos;

    /// The time at which the oldest open command last got a reply.
    private long lastProgressNanos;

    /// The time at which the target was last known to be busy, or `lastProgressNanos` if that is later.
    private long lastBusyNanos;

    /// The highest number of a command that got a reply. A leader handles a node's commands in order, so an
    /// unanswered command with a lower number may be lost.
    private long lastAnsweredNumber;

    /// The highest command number at the time of the last timeout. All commands must be logged until one with a
    /// higher number gets a reply. The field is then reset to 0.
    private long mustLogThrough;

    /// Creates a caller without open commands.
    ///
    /// @param members the replicas of the group, with the preferred leader first
    public GroupCaller(Caller self, List<NodeId> members, CallerSettings settings) {
        this.self = self;
        this.members = List.copyOf(members);
        this.settings = settings;
        this.target = members.getFirst();
        this.blockedCalls = new BlockedCalls(this::begin, settings.safeguards());
    }

    @Override
    public void updateVoters(List<NodeId> next, CallerStep step) {
        boolean hasNewFirst = !next.getFirst().equals(members.getFirst());
        members = List.copyOf(next);
        // A node with a replica learns of the handover itself. Any other node has to assume it.
        if (!members.contains(target) || (hasNewFirst && openCommands.isEmpty() && step.knownLeader() == null)) {
            switchTarget(members.getFirst(), step);
        }
    }

    @Override
    public boolean needsTicks() {
        return !openCommands.isEmpty() || !blockedCalls.isEmpty() || !readRuns.isEmpty() || lastLargeReplyNumber != 0;
    }

    @Override
    public void submit(GroupRequest request, int timeoutMillis, CallerStep step) {
        dissolveRunOf(request.connection(), step);
        if (request.mayBlock()) {
            blockedCalls.begin(request, timeoutMillis, step);
        } else {
            begin(request, null, timeoutMillis, step);
        }
    }

    @Override
    public void submitPipeline(List<GroupRequest> pipeline, int timeoutMillis, CallerStep step) {
        if (pipeline.size() > 1 && step.mayCombineWrites()) {
            combined.combine(pipeline, request -> submit(request, timeoutMillis, step));
        } else {
            Requester.super.submitPipeline(pipeline, timeoutMillis, step);
        }
    }

    @Override
    public void submitReads(List<GroupRequest> reads, int timeoutMillis, CallerStep step) {
        List<GroupRequest> run = new ArrayList<>(reads.size());
        for (int i = 0; i < reads.size(); i++) {
            if (i == 0 || reads.get(i).connection() != reads.get(i - 1).connection()) {
                dissolveRunOf(reads.get(i).connection(), step);
            }
        }
        for (GroupRequest read : reads) {
            if (mayOvertake(read)) {
                begin(read, null, timeoutMillis, step);
            } else {
                run.add(read);
            }
        }
        NodeId leader = step.knownLeader();
        if (leader != null && readRuns.admits(run, leader.equals(self.node()), step)) {
            recordProgressIfIdle(step);
            readRuns.begin(self, run, timeoutMillis, step);
        } else {
            run.forEach(read -> begin(read, null, timeoutMillis, step));
        }
    }

    /// Returns whether an open command of the connection, or one that has timed out, could take effect after a run.
    private boolean mayOvertake(GroupRequest read) {
        return (mustLogThrough != 0 || (!openCommands.isEmpty() && lastOfConnection.contains(read.connection())))
                && settings.safeguards().has(Safeguard.READ_RUN_FOLLOWS_EARLIER);
    }

    private void dissolveRunOf(long connection, CallerStep step) {
        if (settings.safeguards().has(Safeguard.READ_RUN_PRECEDES_LATER)) {
            readRuns.dissolveRunOf(connection, step);
        }
    }

    private void begin(GroupRequest request, GroupMessage.@Nullable Waiter waiter, int timeoutMillis, CallerStep step) {
        recordProgressIfIdle(step);
        open(request, waiter, timeoutMillis, null, step);
    }

    /// Numbers a command, adds it to the list of its connection, and sends it.
    ///
    /// @param run the run in which the command began, or null. The timeout counts from the start of that run
    private void open(
            GroupRequest request,
            GroupMessage.@Nullable Waiter waiter,
            int timeoutMillis,
            @Nullable DissolvedRun run,
            CallerStep step) {
        if (openCommands.isEmpty()) {
            lastMessageNanos = step.now().nanos();
            retryNanos = lastMessageNanos;
            adoptKnownLeader(step);
        }
        long startNanos = run == null ? step.now().nanos() : run.submittedNanos;
        OpenCommand command = new OpenCommand(request, waiter, openCommands.nextNumber(), startNanos, timeoutMillis);
        command.run = run;
        // The leader logs a command that may have run even if it changes nothing. RELEASE relies on this.
        command.mayHaveRun = request.id() == RELEASE.id();
        OpenCommand previous = lastOfConnection.put(request.connection(), command);
        if (previous != null) {
            previous.next = command;
            command.previous = previous;
        }
        openCommands.add(command);
        if (!step.isReachable(target)) {
            switchTarget(firstReachable(step), step);
        }
        // If the previous command waits to be resent, the leader would decline this one. Both are sent later.
        if (previous == null || previous.isSent) {
            send(command, step);
        }
    }

    private void adoptKnownLeader(CallerStep step) {
        NodeId leader = step.knownLeader();
        if (leader != null && !leader.equals(adoptedLeader) && members.contains(leader)) {
            adoptedLeader = leader;
            target = leader;
        }
    }

    private void send(OpenCommand command, CallerStep step) {
        Invariant.check(command.number >= openCommands.firstNumber(), "a command below the floor must not be sent");
        Invariant.check(
                command.previous == null || command.previous.number < command.number,
                "the commands of a connection must be numbered in order");
        command.attempt++;
        command.isSent = true;
        command.sentNanos = step.now().nanos();
        command.departure = step.departure();
        GroupRequest request = command.request;
        step.send(
                target,
                new Submit(
                        new AttemptId(self, command.number, command.attempt),
                        // The next two arguments are the floor, and the number of the connection's previous command
                        // (0 if none).
                        openCommands.firstNumber(),
                        command.previous == null ? 0 : command.previous.number,
                        mustBeLogged(command),
                        request.client(),
                        command.waiter,
                        request.operation(),
                        step.witness()));
    }

    /// Returns whether the leader must log the command even if it only reads. This is the case if an unanswered
    /// attempt, of this command or an earlier one, could otherwise be executed after it.
    private boolean mustBeLogged(OpenCommand command) {
        Safeguards safeguards = settings.safeguards();
        return command.mayHaveRun
                || (mustLogThrough != 0 && safeguards.has(Safeguard.FENCE_AFTER_TIMEOUT))
                || (command.previous != null
                        && command.previous.mayHaveRun
                        && safeguards.has(Safeguard.LOG_BEHIND_RESENT));
    }

    private OpenCommand oldestOpenCommand() {
        return openCommands.first();
    }

    private void recordProgressIfIdle(CallerStep step) {
        if (openCommands.isEmpty() && readRuns.isEmpty()) {
            recordProgress(step);
        }
    }

    private void recordProgress(CallerStep step) {
        lastProgressNanos = step.now().nanos();
        lastBusyNanos = lastProgressNanos;
    }

    @Override
    public void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step) {
        if (from.equals(target)) {
            lastMessageNanos = step.now().nanos();
        }
        switch (message) {
            case Answered answered when ReadRuns.isRun(answered.attemptId()) -> readRuns.onConfirmed(answered, step);
            case Declined declined
            when ReadRuns.isRun(declined.attemptId()) -> readRuns.onDeclined(declined.attemptId(), step);
            case Answered answered -> handleReply(from, answered, step);
            case Declined declined -> handleDeclined(from, declined, step);
            case GroupMessage.Outdated outdated -> handleOutdated(outdated, step);
            case GroupMessage.KnownLeader(var leader) -> handleKnownLeader(leader, step);
            case GroupMessage.Woken(var waiter) -> blockedCalls.wake(waiter, step);
            case GroupMessage.Announced entry -> deliver(entry, step);
            // Only Paxos proposers send this message.
            case GroupMessage.Decided _ -> {}
        }
    }

    /// Stores the reply to a command, and delivers it unless an earlier command of its connection is still open.
    private void handleReply(NodeId from, Answered answered, CallerStep step) {
        OpenCommand command = findOpenCommand(answered.attemptId());
        // The leader's ordinary reply can follow its early one.
        if (command == null || command.reply != null) {
            return;
        }
        declineCount = 0;
        command.reply = answered.reply();
        Served served = servedBy(from, answered, Objects.requireNonNull(command.departure), step);
        command.served = command.run == null ? served : command.run.addTo(served);
        lastAnsweredNumber = Math.max(lastAnsweredNumber, command.number);
        if (command.number > mustLogThrough) {
            mustLogThrough = 0;
        }
        if (command.number == openCommands.firstNumber()) {
            recordProgress(step);
        }
        answerInOrder(command, step);
    }

    private void handleDeclined(NodeId from, Declined declined, CallerStep step) {
        OpenCommand command = findOpenCommand(declined.attemptId());
        // A deposed leader can decline a command whose early reply has arrived. That reply stands.
        if (command != null && command.reply == null) {
            command.mayHaveRun |= declined.mayHaveRun();
            markForResend(command);
            scheduleResend(from, declined.leader(), step);
        }
    }

    private void handleOutdated(GroupMessage.Outdated outdated, CallerStep step) {
        OpenCommand command = findOpenCommand(outdated.attemptId());
        if (command != null) {
            command.mayHaveRun |= outdated.mayHaveRun();
            raiseStartNumber(outdated.start(), command, step);
        }
    }

    /// Switches to the leader that another replica has named, if the target is still silent.
    private void handleKnownLeader(NodeId leader, CallerStep step) {
        if (!leader.equals(target) && step.isReachable(leader) && isSilent(step)) {
            switchTarget(leader, step);
        }
    }

    private Served servedBy(NodeId leader, Answered answered, Departure departure, CallerStep step) {
        Served served = Served.of(leader, answered);
        long nowNanos = step.now().nanos();
        long sentNanos = departure.sentNanos(nowNanos);
        return leader.equals(self.node())
                ? served
                : served.withNetworkTime(nowNanos - sentNanos, step.replyArrivedNanos() - sentNanos);
    }

    /// Switches to a start number above `start`, which an earlier process of this node has used. A leader would not
    /// recognize a retry under the new start number. So only the refused command is resent, and only if it has
    /// certainly not run and has no open predecessor. All other open commands fail.
    private void raiseStartNumber(long start, OpenCommand refused, CallerStep step) {
        refused.isSent = false;
        boolean canResendRefused = !refused.mayHaveRun && refused.previous == null;
        for (OpenCommand command : openCommands.toList()) {
            if (!canResendRefused || command.number != refused.number) {
                abandon(command, step);
            }
        }
        self = new Caller(self.node(), start + 1 + self.start() % START_SPREAD);
        sendUnsent(step);
    }

    /// Delivers the notices of a committed entry to this node's subscribers, unless they were delivered before.
    /// Duplicates occur because a new leader announces entries that its predecessor may have announced. An entry
    /// that is older than all remembered ones is dropped.
    private void deliver(GroupMessage.Announced entry, CallerStep step) {
        EntryId id = new EntryId(entry.term(), entry.index());
        // If the set overflows and evicts this very entry, the entry is too old to tell whether it is a duplicate.
        boolean isNew = announcedEntries.add(id)
                && (announcedEntries.size() <= ANNOUNCED_MAX
                        || !announcedEntries.removeFirst().equals(id));
        if (isNew || !settings.safeguards().has(Safeguard.ANNOUNCE_ONCE)) {
            entry.notices().forEach(step::deliver);
        }
    }

    /// Schedules the resending of declined commands, and changes the target if another replica is more likely to
    /// lead.
    private void scheduleResend(NodeId from, @Nullable NodeId leader, CallerStep step) {
        if (isResendPending || !from.equals(target)) {
            // A resend is already scheduled, or this is a late decline from an earlier target. Keep the target.
            isResendPending = true;
            return;
        }
        isResendPending = true;
        if (leader != null && !leader.equals(from) && step.isReachable(leader)) {
            retryNanos = step.now().nanos();
            target = leader;
            return;
        }
        retryNanos = step.now().nanosAfterMillis(settings.retryDelayMillis());
        if (declineCount++ == 0) {
            firstDeclineNanos = step.now().nanos();
        }
        if (declineCount >= DECLINES_PER_TARGET
                && step.now().nanos() - firstDeclineNanos >= ELECTION_ROUND_TRIPS * longestRoundTripNanos(step)) {
            // The target may be unable to become the leader.
            declineCount = 0;
            target = nextTarget(step);
        }
    }

    private long longestRoundTripNanos(CallerStep step) {
        long longestNanos = 0;
        for (NodeId member : members) {
            longestNanos = Math.max(longestNanos, step.roundTripNanos(member));
        }
        return longestNanos;
    }

    /// Returns the open command that a message refers to. Returns null if the command is no longer open, or if the
    /// message refers to an attempt that no longer counts.
    private @Nullable OpenCommand findOpenCommand(AttemptId id) {
        OpenCommand command = isSelf(id.caller()) ? openCommands.get(id.number()) : null;
        return command != null && command.attempt == id.attempt() && command.isSent ? command : null;
    }

    private boolean isSelf(Caller caller) {
        return caller.start() == self.start() && caller.node().equals(self.node());
    }

    /// Delivers the reply of `first` and the waiting replies after it, unless an earlier command of the connection is
    /// still open.
    private void answerInOrder(OpenCommand first, CallerStep step) {
        OpenCommand command = first;
        while (command != null && command.previous == null && command.reply != null && command.served != null) {
            OpenCommand next = remove(command);
            lastLargeReplyNumber = Replies.estimateBytes(command.reply) > LARGE_REPLY_BYTES
                    ? Math.max(lastLargeReplyNumber, command.number)
                    : lastLargeReplyNumber;
            if (command.waiter != null) {
                blockedCalls.onReply(command.request.id(), command.reply, command.served, command.mayHaveRun, step);
            } else if (ReadRuns.asksForReadIndex(command.request)) {
                readRuns.onReadIndex(command.request, command.reply, command.served, step);
            } else if (command.request.id() != RELEASE.id()) {
                combined.answer(command.request.id(), command.reply, command.served, step);
            }
            command = next;
        }
    }

    /// Removes a command from the open ones.
    ///
    /// @return the next command of the same connection, or null
    private @Nullable OpenCommand remove(OpenCommand command) {
        openCommands.remove(command.number);
        if (command.run != null) {
            readRuns.forget(command.run);
        }
        if (command.next != null) {
            command.next.previous = command.previous;
        } else {
            lastOfConnection.remove(command.request.connection());
        }
        if (command.previous != null) {
            command.previous.next = command.next;
            if (command.next == null) {
                lastOfConnection.put(command.request.connection(), command.previous);
            }
        }
        // Unlink the command. If it is in the old generation, its reference would keep later commands from being
        // garbage collected.
        OpenCommand next = command.next;
        command.next = null;
        return next;
    }

    /// Marks a command and all later commands of its connection for resending, and discards the replies of the later
    /// ones.
    private static void markForResend(OpenCommand first) {
        first.isSent = false;
        for (OpenCommand command = first.next; command != null; command = command.next) {
            command.mayHaveRun |= command.isSent;
            command.isSent = false;
            command.reply = null;
        }
    }

    @Override
    public void tick(CallerStep step) {
        if (step.isDelayed(target)) {
            lastBusyNanos = step.now().nanos();
        }
        readRuns.dissolveOverdue(step);
        abandonOverdue(step);
        markLostForResend(step);
        if (!step.isReachable(target)) {
            switchTarget(firstReachable(step), step);
        } else if (isSilent(step)) {
            askForLeader(step);
        } else if (isResendPending && step.now().hasReached(retryNanos)) {
            sendUnsent(step);
        }
        blockedCalls.tick(target, step);
        releaseLargeReply(step);
    }

    /// Marks the commands for resending that have had no reply for long enough to count as lost.
    private void markLostForResend(CallerStep step) {
        long lostNanos = LOST_AFTER_TIMEOUTS * silenceTimeoutNanos(step);
        if (openCommands.isEmpty() || step.now().nanos() - oldestOpenCommand().submittedNanos < lostNanos) {
            return;
        }
        for (OpenCommand command : openCommands.toList()) {
            if (step.now().nanos() - command.submittedNanos < lostNanos) {
                // The remaining commands were sent later still.
                break;
            } else if (waitedNanos(command, step) >= lostNanos) {
                command.mayHaveRun = true;
                markForResend(command);
                isResendPending = true;
            }
        }
    }

    /// Sends [#RELEASE] once the floor has passed a command with a large reply.
    private void releaseLargeReply(CallerStep step) {
        if (lastLargeReplyNumber != 0
                && (openCommands.isEmpty() || openCommands.firstNumber() > lastLargeReplyNumber)) {
            lastLargeReplyNumber = 0;
            begin(RELEASE, null, LOST_AFTER_TIMEOUTS * settings.silenceTimeoutMillis(), step);
        }
    }

    /// Fails the commands that have timed out. Commands time out in the order of their numbers, so the floor
    /// immediately rises above each of them.
    private void abandonOverdue(CallerStep step) {
        while (!openCommands.isEmpty() && isOverdue(oldestOpenCommand(), step)) {
            OpenCommand next = abandon(oldestOpenCommand(), step);
            if (next != null && next.reply != null) {
                answerInOrder(next, step);
            } else if (next != null && next.isSent) {
                // The next command was sent with a floor that still allows the abandoned command to run.
                next.mayHaveRun = true;
                markForResend(next);
                isResendPending = true;
            }
        }
    }

    /// Returns whether a command has timed out. While the leader is busy, the timeout is extended by up to
    /// `busyMillisMax`.
    private boolean isOverdue(OpenCommand command, CallerStep step) {
        long nowNanos = step.now().nanos();
        long waitedNanos = Math.min(nowNanos - command.submittedNanos, nowNanos - lastProgressNanos);
        long timeoutNanos = command.timeoutMillis * NANOS_PER_MILLI;
        return waitedNanos >= timeoutNanos
                && (nowNanos - lastBusyNanos >= timeoutNanos
                        || waitedNanos >= timeoutNanos + settings.busyMillisMax() * NANOS_PER_MILLI);
    }

    /// Abandons a command and reports the failure to its client.
    ///
    /// @return the next command of the same connection, or null
    private @Nullable OpenCommand abandon(OpenCommand command, CallerStep step) {
        blockedCalls.remove(command.request.id());
        if (command.request.id() != RELEASE.id() && !ReadRuns.asksForReadIndex(command.request)) {
            boolean mayHaveRun = command.mayHaveRun || command.isSent;
            // The abandoned command may still be in flight. Logging the next commands makes the leader reject it.
            mustLogThrough = mayHaveRun ? openCommands.nextNumber() - 1 : mustLogThrough;
            combined.giveUp(command.request.id(), mayHaveRun, step);
        }
        return remove(command);
    }

    /// Returns the silence timeout. It includes the round trip to the leader, and the leader's round trip to its
    /// followers.
    private long silenceTimeoutNanos(CallerStep step) {
        return settings.silenceTimeoutMillis() * NANOS_PER_MILLI + 2 * longestRoundTripNanos(step);
    }

    /// Returns how long the latest attempt has waited for its reply, without the time that is explained by the
    /// leader's other work. Returns 0 if the command is not in flight.
    private long waitedNanos(OpenCommand command, CallerStep step) {
        long nowNanos = step.now().nanos();
        // If a later command already has its reply, this one is not queued at a busy leader. It may be lost.
        long countedFromNanos =
                command.number < lastAnsweredNumber && command.attempt == 1 ? lastProgressNanos : lastBusyNanos;
        return command.isSent && command.reply == null
                ? Math.min(nowNanos - command.sentNanos, nowNanos - countedFromNanos)
                : 0;
    }

    /// Returns whether the target has sent nothing for the silence timeout, although a command has been waiting for
    /// that long.
    private boolean isSilent(CallerStep step) {
        long timeoutNanos = silenceTimeoutNanos(step);
        return step.now().nanos() - lastMessageNanos >= timeoutNanos
                && openCommands.toList().stream().anyMatch(command -> waitedNanos(command, step) >= timeoutNanos);
    }

    /// Asks the other replicas which node leads. The commands are not sent to them, because commands can be large and
    /// the target may only be busy executing them.
    private void askForLeader(CallerStep step) {
        if (step.now().hasReached(retryNanos)) {
            retryNanos = step.now().nanosAfterMillis(settings.retryDelayMillis());
            members.stream()
                    .filter(member -> !member.equals(target) && step.isReachable(member))
                    .forEach(member -> step.send(member, new GroupMessage.AskLeader()));
        }
    }

    /// Returns the most preferred replica that is reachable, or the target if there is none.
    private NodeId firstReachable(CallerStep step) {
        return members.stream().filter(step::isReachable).findFirst().orElse(target);
    }

    /// Returns the next reachable replica after the target, or the target itself if there is none.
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

    /// Changes the target, and sends it all open commands that have no reply.
    private void switchTarget(NodeId next, CallerStep step) {
        target = next;
        lastMessageNanos = step.now().nanos();
        for (OpenCommand command : openCommands.toList()) {
            if (command.isSent && command.reply == null) {
                command.mayHaveRun = true;
                markForResend(command);
            }
        }
        sendUnsent(step);
    }

    /// Sends all commands that wait to be sent or resent.
    private void sendUnsent(CallerStep step) {
        isResendPending = false;
        for (OpenCommand command : openCommands.toList()) {
            if (!command.isSent) {
                send(command, step);
            }
        }
    }
}
