package io.murmur.consensus.paxos;

import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.SeenCommands;
import io.murmur.consensus.group.WaitingLines;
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
    private static final long UNCONFIRMED_BYTES = 4 << 20;

    /// A batch executes no further command after this time, because all groups of a node share one thread.
    private static final long BATCH_NANOS_MAX = 20_000_000;

    private static final Reply NOT_OPEN =
            new Reply.Failure("TRYAGAIN", "the namespace of the key is being changed; not executed");
    private static final Reply CLOSED_MEANWHILE = new Reply.Failure(
            "UNKNOWN", "the namespace of the key is being changed; the command may or may not have been executed");

    private final Site site;
    private final Execution execution;
    private final SeenCommands seen = new SeenCommands();
    private final WaitingLines blocked;

    Commands(Site site, Execution execution, Engine engine) {
        this.site = site;
        this.execution = execution;
        this.blocked = new WaitingLines(engine);
    }

    /// Returns whether this attempt of a command is new and its caller is still waiting for it.
    boolean admit(GroupMessage.Submit submit) {
        if (seen.add(submit)) {
            return true;
        }
        GroupMessage.Outdated outdated = seen.outdated(submit.name());
        if (outdated != null) {
            site.step.send(submit.name().caller().node(), outdated);
        }
        return false;
    }

    /// Executes a batch of commands on a register. Commands that must not run are removed from `batch`.
    ///
    /// @param forgotten the history of purged registers, as a majority knows it
    /// @return the commands that were also removed because the batch took too long. They belong to the next batch
    List<Command> execute(List<Command> batch, Register register, Forgotten forgotten, Execution.Effects effects) {
        long began = site.step.runningNanos();
        List<Command> all = List.copyOf(batch);
        batch.clear();
        execution.expire(register, effects);
        int next = 0;
        while (next < all.size() && (next == 0 || site.step.runningNanos() - began < BATCH_NANOS_MAX)) {
            Command one = all.get(next++);
            if (execute(one, register, forgotten, effects)) {
                batch.add(one);
            }
        }
        if (register.isChanged()) {
            execution.expire(register, effects);
        }
        return all.subList(next, all.size());
    }

    private boolean execute(Command one, Register register, Forgotten forgotten, Execution.Effects effects) {
        GroupMessage.Submit submit = one.submit;
        GroupMessage.Name name = submit.name();
        Reply known = register.replyTo(name);
        if (known != null) {
            one.outcome = new Execution.Outcome(known, true, null);
            return true;
        } else if (isCovered(one, register.markOf(one.node()))
                || (one.use != Target.Use.READ && isCovered(one, forgotten.markOf(one.node())))) {
            return false;
        } else if (name.number() != submit.floor() && seen.unconfirmedBytes(name.caller()) > UNCONFIRMED_BYTES) {
            site.step.send(one.node(), new GroupMessage.Declined(name, one.isProposed, site.self));
            return false;
        }
        long began = site.step.runningNanos();
        one.outcome = execution.run(submit, register, forgotten.token(), effects);
        one.ran(site.step.runningNanos() - began);
        seen.ran(name, site.epoch(), one.outcome.reply(), true);
        if (one.use == Target.Use.READ) {
            if (submit.mayHaveRun()) {
                register.raiseFloor(submit);
            }
        } else if ((one.outcome.hasEffect() || submit.mayHaveRun())
                && site.safeguards.has(Safeguard.REMEMBER_RESULTS)) {
            register.remember(submit, one.outcome.reply());
        }
        return true;
    }

    /// Returns whether `mark` forbids a command, because the command may have run and its reply is no longer stored.
    /// Also notifies the caller if an earlier process of its node had a higher start number.
    private boolean isCovered(Command one, Forgotten.@Nullable Mark mark) {
        GroupMessage.Name name = one.submit.name();
        if (mark != null && mark.caller().start() > name.caller().start()) {
            site.step.send(
                    one.node(),
                    new GroupMessage.Outdated(name, true, mark.caller().start()));
        }
        return mark != null && mark.covers(name.caller(), name.number());
    }

    /// Sends the replies of a batch. Must be called only when the value that the batch has read or produced is
    /// chosen.
    ///
    /// @param question a unique number, which distinguishes the notices of this batch from those of other batches
    void answer(List<Command> batch, Key key, Execution.Effects effects, long question) {
        // Before a namespace changes, it is searched for existing keys. That search may have missed a value that is
        // chosen only now.
        boolean isOpen = execution.isOpen(key) || !site.safeguards.has(Safeguard.SEARCH_AFTER_WRITES);
        Now now = site.step.now();
        long nanos = site.step.runningNanos();
        for (Command one : batch) {
            Reply refusal = one.isProposed || one.submit.mayHaveRun() ? CLOSED_MEANWHILE : NOT_OPEN;
            site.step.send(one.node(), one.decided(isOpen ? one.outcome.reply() : refusal, nanos));
            GroupMessage.Waiter waiter = one.submit.waiter();
            if (waiter != null) {
                blocked.attempted(one.node(), waiter, one.outcome.blocked(), one.submit.client(), now);
                // Check the key again, because another proposer may have changed it since the command ran.
                blocked.note(key);
            }
        }
        effects.lookups().forEach(Lookups::report);
        if (!effects.notices().isEmpty()) {
            site.step.announce(new GroupMessage.Announced(question >>> 1, now.wallMillis(), effects.notices()));
        }
    }

    /// Records that this replica's acceptor has a new value for a key, which may wake blocking commands.
    void changed(Key key) {
        blocked.note(key);
    }

    /// Wakes the blocking commands that would now succeed.
    void endBatch() {
        blocked.wake(execution::openTrial, site.step.now(), site.step::send);
    }

    boolean needsTicks() {
        return blocked.needsTicks();
    }
}
