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

/// Runs each command of the callers of a group once, and answers it. Not thread-safe.
final class Commands {

    /// A node with so many bytes of replies on their way to it gets no more.
    private static final long UNCONFIRMED_BYTES = 4 << 20;

    /// A batch takes no further command after this time, since all groups of a node share one thread.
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

    /// Whether this attempt of a command is new, and its caller still waits.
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

    /// Runs a batch on a value, and removes the commands from it that must not run.
    ///
    /// @param forgotten as a majority knows it
    /// @return the commands that it has removed because the batch took too long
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

    /// Whether a command may have run, and its reply is gone.
    private boolean isCovered(Command one, Forgotten.@Nullable Mark mark) {
        GroupMessage.Name name = one.submit.name();
        if (mark != null && mark.caller().start() > name.caller().start()) {
            site.step.send(
                    one.node(),
                    new GroupMessage.Outdated(name, true, mark.caller().start()));
        }
        return mark != null && mark.covers(name.caller(), name.number());
    }

    /// The value on which a batch has run, with its changes, is chosen.
    ///
    /// @param question tells the notices of this batch from others
    void answer(List<Command> batch, Key key, Execution.Effects effects, long question) {
        // The search before a namespace changes may have missed a value that is chosen only now.
        boolean isOpen = execution.isOpen(key) || !site.safeguards.has(Safeguard.SEARCH_AFTER_WRITES);
        Now now = site.step.now();
        long nanos = site.step.runningNanos();
        for (Command one : batch) {
            Reply refusal = one.isProposed || one.submit.mayHaveRun() ? CLOSED_MEANWHILE : NOT_OPEN;
            site.step.send(one.node(), one.decided(isOpen ? one.outcome.reply() : refusal, nanos));
            GroupMessage.Waiter waiter = one.submit.waiter();
            if (waiter != null) {
                blocked.attempted(one.node(), waiter, one.outcome.blocked(), one.submit.client(), now);
                // Another proposer may have changed the key since the command ran.
                blocked.note(key);
            }
        }
        effects.lookups().forEach(Lookups::report);
        if (!effects.notices().isEmpty()) {
            site.step.announce(new GroupMessage.Announced(question >>> 1, now.wallMillis(), effects.notices()));
        }
    }

    /// The acceptor of this replica has a new value for a key.
    void changed(Key key) {
        blocked.note(key);
    }

    /// Wakes the blocking commands that would be served now.
    void endBatch() {
        blocked.wake(execution::openTrial, site.step.now(), site.step::send);
    }

    boolean needsTicks() {
        return blocked.needsTicks();
    }
}
