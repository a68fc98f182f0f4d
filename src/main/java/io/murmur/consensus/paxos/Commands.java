package io.murmur.consensus.paxos;

import io.murmur.consensus.group.leader.SeenCommands;
import io.murmur.consensus.group.leader.WaitQueues;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Lookups;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Executes batches of commands for the [Proposer], and sends their replies. It makes sure that a command takes
/// effect only once, even if its caller sends it several times. Not thread-safe.
final class Commands {

    /// The limit for reply bytes in flight to one node. Above it, that node's commands are declined, except its
    /// oldest one.
    private static final long UNCONFIRMED_BYTES_MAX = 4 << 20;

    /// A batch executes no further command after this time, because all groups of a node share one thread.
    private static final long BATCH_NANOS_MAX = 20_000_000;

    private static final Reply NAMESPACE_CHANGING =
            new Reply.Failure("TRYAGAIN", "the namespace of the key is being changed; not executed");
    private static final Reply NAMESPACE_CHANGING_UNKNOWN = new Reply.Failure(
            "UNKNOWN", "the namespace of the key is being changed; the command may or may not have been executed");

    private final ReplicaContext context;
    private final Execution execution;
    private final SeenCommands seenCommands = new SeenCommands();
    private final WaitQueues waitQueues;

    Commands(ReplicaContext context, Execution execution, Engine engine) {
        this.context = context;
        this.execution = execution;
        this.waitQueues = new WaitQueues(engine);
    }

    /// Returns whether this attempt of a command is new and its caller is still waiting for it.
    boolean admit(GroupMessage.Submit submit) {
        if (seenCommands.add(submit)) {
            return true;
        }
        GroupMessage.Outdated outdated = seenCommands.outdated(submit.attemptId());
        if (outdated != null) {
            context.step.send(submit.attemptId().caller().node(), outdated);
        }
        return false;
    }

    /// Executes a batch of commands on a register. Commands that must not run are removed from `batch`.
    ///
    /// @param purgeHistory the history of purged registers, as a majority knows it
    /// @return the commands that were also removed because the batch took too long. They belong to the next batch
    List<Command> execute(
            List<Command> batch, Register register, PurgeHistory purgeHistory, Execution.Effects effects) {
        long startNanos = context.step.runningNanos();
        List<Command> commands = List.copyOf(batch);
        batch.clear();
        execution.expire(register, effects);
        int nextIndex = 0;
        while (nextIndex < commands.size()
                && (nextIndex == 0 || context.step.runningNanos() - startNanos < BATCH_NANOS_MAX)) {
            Command command = commands.get(nextIndex++);
            if (execute(command, register, purgeHistory, effects)) {
                batch.add(command);
            }
        }
        if (register.isChanged()) {
            execution.expire(register, effects);
        }
        return commands.subList(nextIndex, commands.size());
    }

    /// See [Execution#evict].
    boolean evict(Register register, Execution.Effects effects) {
        return execution.evict(register, effects);
    }

    /// Executes one command, or finds its stored reply. Returns false if the command is dropped or declined.
    private boolean execute(Command command, Register register, PurgeHistory purgeHistory, Execution.Effects effects) {
        GroupMessage.Submit submit = command.submit;
        GroupMessage.AttemptId attemptId = submit.attemptId();
        Reply storedReply = register.replyTo(attemptId);
        if (storedReply != null) {
            command.outcome = new Execution.Outcome(storedReply, true, null);
            return true;
        } else if (isCovered(command, register.markOf(command.callerNode()))
                || (command.use != Target.Use.READ && isCovered(command, purgeHistory.markOf(command.callerNode())))) {
            return false;
        } else if (exceedsUnconfirmedBytes(submit) || mayBeAnswered(command)) {
            context.step.send(
                    command.callerNode(), new GroupMessage.Declined(attemptId, command.isProposed, context.self));
            return false;
        }
        long startNanos = context.step.runningNanos();
        command.outcome = execution.run(submit, register, purgeHistory.token(), effects);
        command.addRunTime(context.step.runningNanos() - startNanos);
        seenCommands.recordExecution(attemptId, context.epoch(), command.outcome.reply(), true);
        if (command.use == Target.Use.READ) {
            if (submit.mayHaveRun()) {
                // Raising the floor keeps the caller's unanswered earlier commands from running after this read.
                register.raiseFloor(submit);
            }
        } else if ((command.outcome.hasEffect() || submit.mayHaveRun())
                && context.safeguards.has(Safeguard.REMEMBER_RESULTS)) {
            register.storeReply(submit, command.outcome.reply());
        }
        return true;
    }

    /// Returns whether flow control holds a command back. The caller's oldest open command (its floor) is exempt,
    /// because only that one lets the caller confirm replies.
    private boolean exceedsUnconfirmedBytes(GroupMessage.Submit submit) {
        return submit.attemptId().number() != submit.floor()
                && seenCommands.unconfirmedBytes(submit.attemptId().caller()) > UNCONFIRMED_BYTES_MAX;
    }

    /// Returns whether a command that can write may already have been answered with an offer. A reply such as that of
    /// a failed `SET NX` is not stored, and the command could succeed if it ran again. So it is declined, and its
    /// caller sends a new attempt only if it has not used the offer.
    private boolean mayBeAnswered(Command command) {
        return command.isOffered && command.use != Target.Use.READ && context.safeguards.has(Safeguard.OFFER_IS_FINAL);
    }

    /// Returns whether `mark` forbids a command, because the command may have run and its reply is no longer stored.
    /// Also notifies the caller if an earlier process of its node had a higher start number.
    private boolean isCovered(Command command, PurgeHistory.@Nullable Mark mark) {
        GroupMessage.AttemptId attemptId = command.submit.attemptId();
        if (mark != null && mark.caller().start() > attemptId.caller().start()) {
            context.step.send(
                    command.callerNode(),
                    new GroupMessage.Outdated(attemptId, true, mark.caller().start()));
        }
        return mark != null && mark.covers(attemptId.caller(), attemptId.number());
    }

    /// Sends the replies of a batch. Must be called only when the value that the batch has read or produced is
    /// chosen.
    ///
    /// @param requestId a unique number, which distinguishes the notices of this batch from those of other batches
    void sendReplies(List<Command> batch, Key key, Execution.Effects effects, long requestId) {
        // Before a namespace changes, it is searched for existing keys. That search may have missed a value that is
        // chosen only now.
        boolean isKeyUsable = execution.isKeyUsable(key) || !context.safeguards.has(Safeguard.SEARCH_AFTER_WRITES);
        Now now = context.step.now();
        long nanos = context.step.runningNanos();
        for (Command command : batch) {
            Reply refusal =
                    command.isProposed || command.submit.mayHaveRun() ? NAMESPACE_CHANGING_UNKNOWN : NAMESPACE_CHANGING;
            context.step.send(
                    command.callerNode(),
                    command.toReplyMessage(isKeyUsable ? command.outcome.reply() : refusal, nanos));
            GroupMessage.Waiter waiter = command.submit.waiter();
            if (waiter != null) {
                waitQueues.recordAttempt(
                        command.callerNode(), waiter, command.outcome.blocked(), command.submit.client(), now);
                // Check the key again, because another proposer may have changed it since the command ran.
                waitQueues.onKeyChanged(key);
            }
        }
        effects.lookups().forEach(Lookups::report);
        if (!effects.notices().isEmpty()) {
            // Paxos has no log index or term. The request id and the time serve callers as a unique id for detecting
            // duplicates. Request ids are consecutive, so only the sign may be dropped.
            context.step.announce(
                    new GroupMessage.Announced(requestId & Long.MAX_VALUE, now.wallMillis(), effects.notices()));
        }
    }

    /// Records that this replica's acceptor has a new value for a key, which may wake blocking commands.
    void onKeyChanged(Key key) {
        waitQueues.onKeyChanged(key);
    }

    /// Wakes the blocking commands that would now succeed.
    void endBatch() {
        waitQueues.wake(execution::openDryRun, context.step.now(), context.step::send);
    }

    boolean needsTicks() {
        return waitQueues.needsTicks();
    }
}
