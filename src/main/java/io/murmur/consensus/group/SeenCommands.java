package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that this process has received and whose callers may still wait. Mutable.
///
/// So a message that comes twice is handled once. A command that changed nothing stands in no log, though; its
/// answer is kept here for the case that a later command of the same connection does change something: then both
/// answers go to the log, or the earlier command would be run after the later one when it is sent again.
public final class SeenCommands {

    private static final class Seen {
        private int attempt;
        private long after;
        /// The term in which it ran here; 0 if it did not.
        private long term;
        private @Nullable Reply unlogged;
        private long answerBytes;

        private Seen(int attempt, long after) {
            this.attempt = attempt;
            this.after = after;
        }
    }

    private static final class OfCaller {
        private final OpenCommands<Seen> commands;
        /// How much the answers to `commands` take up.
        private long answerBytes;
        /// The greatest start of the processes that this one has replaced; 0 if there was none.
        private final long replaced;

        private OfCaller(Caller caller, long replaced) {
            this.commands = new OpenCommands<>(caller);
            this.replaced = replaced;
        }

        private void forgetBelow(long floor) {
            for (int i = 0; i < commands.size() && commands.numberAt(i) < floor; i++) {
                answerBytes -= commands.valueAt(i).answerBytes;
            }
            commands.raiseFloor(floor);
        }
    }

    private final LookupTable<NodeId, OfCaller> processes = new LookupTable<>();

    /// Notes a command.
    ///
    /// @return false if this or a later attempt was here before, or nobody waits for it any more
    public boolean add(Submit submit) {
        Name name = submit.name();
        OfCaller process = processes.get(name.caller().node());
        if (process == null || process.commands.start < name.caller().start()) {
            process = new OfCaller(name.caller(), process == null ? 0 : process.commands.start);
            processes.put(name.caller().node(), process);
        }
        if (process.commands.start > name.caller().start()) {
            return false;
        }
        process.forgetBelow(submit.floor());
        Seen seen = process.commands.get(name.number());
        if (name.number() < process.commands.floor() || (seen != null && seen.attempt >= name.attempt())) {
            return false;
        }
        if (seen == null) {
            process.commands.put(name.number(), new Seen(name.attempt(), submit.after()));
        } else {
            seen.attempt = name.attempt();
            seen.after = submit.after();
        }
        return true;
    }

    /// The reply to a command if another process of its node has used a greater start number; else null.
    public GroupMessage.@Nullable Outdated outdated(Name name) {
        OfCaller process = processes.get(name.caller().node());
        long start = name.caller().start();
        return process == null || process.commands.start <= start
                ? null
                : new GroupMessage.Outdated(name, start <= process.replaced, process.commands.start);
    }

    /// The reply of a command that ran here in `term` and is in no log; else null.
    @Nullable
    Reply unloggedReply(Name name, long term) {
        Seen seen = find(name.caller(), name.number());
        return seen != null && seen.term == term ? seen.unlogged : null;
    }

    private @Nullable Seen find(Caller caller, long number) {
        OfCaller process = processes.get(caller.node());
        return process == null || process.commands.start != caller.start() ? null : process.commands.get(number);
    }

    /// A command has run.
    ///
    /// @param isLogged whether its answer stands in a log entry
    public void ran(Name name, long term, Reply answer, boolean isLogged) {
        OfCaller process = processes.get(name.caller().node());
        Seen seen = find(name.caller(), name.number());
        if (process != null && seen != null) {
            seen.term = term;
            seen.unlogged = isLogged ? null : answer;
            process.answerBytes -= seen.answerBytes;
            seen.answerBytes = Replies.weightOf(answer);
            process.answerBytes += seen.answerBytes;
        }
    }

    /// How much the answers take up that the caller has not confirmed yet by a higher floor.
    public long unconfirmedBytes(Caller caller) {
        OfCaller process = processes.get(caller.node());
        return process == null || process.commands.start != caller.start() ? 0 : process.answerBytes;
    }

    /// Whether a command ran here in `term`.
    boolean hasRun(Caller caller, long number, long term) {
        Seen seen = find(caller, number);
        return seen != null && seen.term == term;
    }

    /// How large the answers are that [#takeUnlogged] would return.
    long unloggedBytes(Caller caller, long after, long term) {
        long bytes = 0;
        Seen seen = find(caller, after);
        while (seen != null && seen.term == term && seen.unlogged != null) {
            bytes += Replies.weightOf(seen.unlogged);
            seen = find(caller, seen.after);
        }
        return bytes;
    }

    /// The answers that are in no log, of the commands before one on its connection. They are in one from now on.
    List<Result> takeUnlogged(Caller caller, long floor, long after, long term) {
        List<Result> results = new ArrayList<>();
        long number = after;
        Seen seen = find(caller, number);
        while (seen != null && seen.term == term && seen.unlogged != null) {
            results.add(new Result(caller, number, floor, seen.unlogged));
            seen.unlogged = null;
            number = seen.after;
            seen = find(caller, number);
        }
        return results;
    }
}
