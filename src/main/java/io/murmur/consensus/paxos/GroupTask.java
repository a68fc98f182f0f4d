package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A request that concerns all registers of a group, such as a listing of keys. It is served with [Survey]s, each of
/// which reads one page of registers from all replicas. The request is safe to retry, and it is declined when the
/// epoch changes. Not thread-safe.
final class GroupTask {

    private static final int TIMEOUT_MILLIS = 10_000;

    /// The logic of one kind of request.
    interface Work {

        /// Processes the pages that have arrived, and then starts the next survey or ends the task.
        void proceed();
    }

    /// The survey in progress, or null if there is none.
    @Nullable
    Survey survey;

    private final ReplicaContext context;
    private final Command command;
    private final long deadlineNanos;
    private final Work work;
    private boolean isDone;

    GroupTask(ReplicaContext context, Command command, Function<GroupTask, Work> work) {
        this.context = context;
        this.command = command;
        this.deadlineNanos = context.step.now().nanosAfterMillis(TIMEOUT_MILLIS);
        this.work = work.apply(this);
    }

    boolean isDone() {
        return isDone;
    }

    /// Returns whether this task is still working on the given request. The attempt number is ignored.
    boolean isFor(GroupMessage.AttemptId attemptId) {
        GroupMessage.AttemptId taskAttemptId = command.submit.attemptId();
        return !isDone
                && taskAttemptId.caller().equals(attemptId.caller())
                && taskAttemptId.number() == attemptId.number();
    }

    void receive(NodeId from, PaxosMessage.Page page) {
        if (survey != null) {
            survey.receive(from, page);
        }
    }

    void tick() {
        // A task that times out ends without a reply. Its caller has its own timeout.
        isDone |= context.step.now().hasReached(deadlineNanos);
        if (survey != null) {
            survey.tick();
        }
    }

    void proceed() {
        if (!isDone) {
            work.proceed();
        }
    }

    /// Ends the task, and sends the reply to the caller.
    void complete(Reply reply) {
        isDone = true;
        context.step.send(command.callerNode(), command.toReplyMessage(reply, context.step.runningNanos()));
    }

    /// Ends the task, and tells the caller to send its request again.
    void decline() {
        if (!isDone) {
            isDone = true;
            context.step.send(
                    command.callerNode(), new GroupMessage.Declined(command.submit.attemptId(), false, context.self));
        }
    }
}
