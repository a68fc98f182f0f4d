package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.OpenCommands;
import io.murmur.consensus.group.state.Result;
import io.murmur.machine.Invariant;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tracks the commands that this replica has received and whose callers may still await a reply. Unlike
/// `ResultMemory`, this state is neither replicated nor stored. Not thread-safe.
///
/// It has three purposes:
///
/// - It detects duplicate and outdated messages, so that each attempt is handled at most once.
/// - It keeps the replies of commands that changed nothing, which are not in the log. If a later command of the same
///   connection changes data, the leader logs these replies with it. Otherwise a retry of the earlier command could
///   be executed after the later one.
/// - It adds up the size of the replies that each caller has not confirmed yet, for flow control.
///
/// A *caller* is one process of a client's node. Its *start number* grows with each restart of the node. Its *floor*
/// is the lowest command number for which it still awaits a reply.
public final class SeenCommands {

    /// The state of one command.
    private static final class CommandState {
        /// The highest attempt that has arrived.
        private int attempt;
        /// The number of the previous command of the same connection, or 0.
        private long previousNumber;
        /// The term in which this replica executed the command, or 0 if it has not.
        private long term;
        /// The reply if the command has been executed but not logged, and otherwise null.
        private @Nullable Reply unloggedReply;
        private long replyBytes;

        private CommandState(int attempt, long previousNumber) {
            this.attempt = attempt;
            this.previousNumber = previousNumber;
        }
    }

    /// The commands of one node's latest caller.
    private static final class CallerState {
        private final OpenCommands<CommandState> commands;
        /// The total size of the replies to `commands`.
        private long replyBytes;
        /// The highest start number among the callers that this one has replaced, or 0 if there were none.
        private final long replacedStart;

        private CallerState(Caller caller, long replacedStart) {
            this.commands = new OpenCommands<>(caller);
            this.replacedStart = replacedStart;
        }

        private void forgetBelow(long floor) {
            for (int i = 0; i < commands.size() && commands.numberAt(i) < floor; i++) {
                replyBytes -= commands.valueAt(i).replyBytes;
            }
            commands.raiseFloor(floor);
            Invariant.check(commands.size() > 0 || replyBytes == 0, "only open commands may have reply bytes");
        }
    }

    private final LookupTable<NodeId, CallerState> callerStates = new LookupTable<>();

    /// Records the arrival of a command.
    ///
    /// @return false if the command must not be handled: this attempt or a later one has arrived before, the
    ///     command is below its caller's floor, or the caller's node has used a higher start number
    public boolean add(Submit submit) {
        AttemptId attemptId = submit.attemptId();
        CallerState callerState = callerStates.get(attemptId.caller().node());
        if (callerState == null
                || callerState.commands.start < attemptId.caller().start()) {
            // A higher start number means that the node has restarted, so its earlier commands can be forgotten.
            callerState = new CallerState(attemptId.caller(), callerState == null ? 0 : callerState.commands.start);
            callerStates.put(attemptId.caller().node(), callerState);
        }
        if (callerState.commands.start > attemptId.caller().start()) {
            return false;
        }
        callerState.forgetBelow(submit.floor());
        CommandState commandState = callerState.commands.get(attemptId.number());
        if (attemptId.number() < callerState.commands.floor()
                || (commandState != null && commandState.attempt >= attemptId.attempt())) {
            return false;
        }
        if (commandState == null) {
            callerState.commands.put(attemptId.number(), new CommandState(attemptId.attempt(), submit.after()));
        } else {
            commandState.attempt = attemptId.attempt();
            commandState.previousNumber = submit.after();
        }
        return true;
    }

    /// Returns the refusal to send if another process of the caller's node has used a higher start number, and
    /// otherwise null.
    public GroupMessage.@Nullable Outdated outdated(AttemptId attemptId) {
        CallerState callerState = callerStates.get(attemptId.caller().node());
        long start = attemptId.caller().start();
        // The second argument says whether the command may have run, which is possible if its caller was once
        // accepted here.
        return callerState == null || callerState.commands.start <= start
                ? null
                : new GroupMessage.Outdated(attemptId, start <= callerState.replacedStart, callerState.commands.start);
    }

    /// Returns the reply of a command that this replica executed in `term` without logging it, or null if there is
    /// none.
    @Nullable
    Reply unloggedReply(AttemptId attemptId, long term) {
        CommandState commandState = find(attemptId.caller(), attemptId.number());
        return commandState != null && commandState.term == term ? commandState.unloggedReply : null;
    }

    private @Nullable CommandState find(Caller caller, long number) {
        CallerState callerState = callerStates.get(caller.node());
        return callerState == null || callerState.commands.start != caller.start()
                ? null
                : callerState.commands.get(number);
    }

    /// Records that a command has been executed.
    ///
    /// @param isLogged whether the reply is stored in a log entry
    public void recordExecution(AttemptId attemptId, long term, Reply reply, boolean isLogged) {
        CallerState callerState = callerStates.get(attemptId.caller().node());
        CommandState commandState = find(attemptId.caller(), attemptId.number());
        if (callerState != null && commandState != null) {
            commandState.term = term;
            commandState.unloggedReply = isLogged ? null : reply;
            callerState.replyBytes -= commandState.replyBytes;
            commandState.replyBytes = Replies.estimateBytes(reply);
            callerState.replyBytes += commandState.replyBytes;
        }
    }

    /// Returns the total size of the replies that the caller has not confirmed yet. A caller confirms replies by
    /// sending a higher floor.
    public long unconfirmedBytes(Caller caller) {
        CallerState callerState = callerStates.get(caller.node());
        return callerState == null || callerState.commands.start != caller.start() ? 0 : callerState.replyBytes;
    }

    /// Returns whether this replica executed a command in `term`.
    boolean hasRun(Caller caller, long number, long term) {
        CommandState commandState = find(caller, number);
        return commandState != null && commandState.term == term;
    }

    /// Returns the total size of the replies that [#takeUnlogged] would return.
    long unloggedBytes(Caller caller, long previousNumber, long term) {
        long bytes = 0;
        CommandState commandState = find(caller, previousNumber);
        while (commandState != null && commandState.term == term && commandState.unloggedReply != null) {
            bytes += Replies.estimateBytes(commandState.unloggedReply);
            commandState = find(caller, commandState.previousNumber);
        }
        return bytes;
    }

    /// Returns the unlogged replies of the command with the number `previousNumber` and of its predecessors on the same
    /// connection. Marks them as logged, so the leader must add them to the log.
    List<Result> takeUnlogged(Caller caller, long floor, long previousNumber, long term) {
        List<Result> results = new ArrayList<>();
        long number = previousNumber;
        CommandState commandState = find(caller, number);
        while (commandState != null && commandState.term == term && commandState.unloggedReply != null) {
            results.add(new Result(caller, number, floor, commandState.unloggedReply));
            commandState.unloggedReply = null;
            number = commandState.previousNumber;
            commandState = find(caller, number);
        }
        return results;
    }
}
