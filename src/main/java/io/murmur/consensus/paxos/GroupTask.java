package io.murmur.consensus.paxos;

import io.murmur.consensus.group.GroupMessage;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A request that concerns all registers of a group, and is answered with [Survey]s. It can be repeated, and lives
/// within one epoch. Not thread-safe.
final class GroupTask {

    private static final int GIVE_UP_MILLIS = 10_000;

    /// The steps of one kind of request.
    interface Work {

        /// Uses the pages that have arrived, and then starts the next survey or ends the task.
        void proceed();
    }

    /// The survey that is under way.
    @Nullable
    Survey survey;

    private final Site site;
    private final Command command;
    private final long giveUpNanos;
    private final Work work;
    private boolean isDone;

    GroupTask(Site site, Command command, Function<GroupTask, Work> work) {
        this.site = site;
        this.command = command;
        this.giveUpNanos = site.step.now().nanosAfterMillis(GIVE_UP_MILLIS);
        this.work = work.apply(this);
    }

    boolean isDone() {
        return isDone;
    }

    /// Whether it works on this or another attempt of a request.
    boolean isFor(GroupMessage.Name name) {
        GroupMessage.Name own = command.submit.name();
        return !isDone && own.caller().equals(name.caller()) && own.number() == name.number();
    }

    void take(NodeId from, PaxosMessage.Page page) {
        if (survey != null) {
            survey.take(from, page);
        }
    }

    void tick() {
        isDone |= site.step.now().hasReached(giveUpNanos);
        if (survey != null) {
            survey.tick();
        }
    }

    void proceed() {
        if (!isDone) {
            work.proceed();
        }
    }

    void answer(Reply reply) {
        isDone = true;
        site.step.send(command.node(), command.decided(reply, site.step.runningNanos()));
    }

    /// Has the caller send its request again.
    void decline() {
        if (!isDone) {
            isDone = true;
            site.step.send(command.node(), new GroupMessage.Declined(command.submit.name(), false, site.self));
        }
    }
}
