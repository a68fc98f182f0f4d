package io.murmur.engine;

import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.bits.BitCommands;
import io.murmur.engine.feed.OwnEffects;
import io.murmur.engine.geo.GeoCommands;
import io.murmur.engine.hash.HashCommands;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.list.ListCommands;
import io.murmur.engine.set.SetCommands;
import io.murmur.engine.sortedset.SortedSetCommands;
import io.murmur.engine.stream.StreamCommands;
import io.murmur.engine.text.HyperLogLogCommands;
import io.murmur.engine.text.TextCommands;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/// Executes Redis commands on a [Workspace]. This class is the entry point of the package.
///
/// A Raft leader, a Paxos proposer or a transaction coordinator calls it, and then replicates the changes that the
/// workspace has collected. A leaderless replica replicates their effects instead.
///
/// The engine is thread-safe if its [Extension] is.
public final class Engine {

    private static final int COMMAND_TABLE_CAPACITY = 256;

    /// Registers additional commands, such as scripts and locks, that have dependencies which the engine does not
    /// have.
    @FunctionalInterface
    public interface Extension {
        void addTo(NameTable<Command> commands, Engine engine);
    }

    private final NameTable<Command> commands = new NameTable<>(COMMAND_TABLE_CAPACITY);
    private final int valueBytesMax;
    private final SequencedReplies sequencedReplies;
    private final Safeguards safeguards;

    /// Creates an engine without an extension.
    ///
    /// @param valueBytesMax the maximum length of a value; see [Invocation]
    public Engine(int valueBytesMax) {
        this(valueBytesMax, (_, _) -> {});
    }

    public Engine(int valueBytesMax, Extension extension) {
        this(valueBytesMax, extension, Safeguards.ALL);
    }

    public Engine(int valueBytesMax, Extension extension, Safeguards safeguards) {
        this.valueBytesMax = valueBytesMax;
        this.safeguards = safeguards;
        this.sequencedReplies = new SequencedReplies(safeguards);
        TextCommands.addTo(commands);
        BitCommands.addTo(commands);
        KeyCommands.addTo(commands);
        ListCommands.addTo(commands);
        HashCommands.addTo(commands);
        SetCommands.addTo(commands);
        SortedSetCommands.addTo(commands);
        StreamCommands.addTo(commands);
        HyperLogLogCommands.addTo(commands);
        GeoCommands.addTo(commands);
        KeylessCommands.addTo(commands);
        ContextCommands.addTo(commands);
        OwnEffects.wrap(commands);
        commands.put(OnceCommand.NAME, new OnceCommand(commands));
        sequencedReplies.addTo(commands, this);
        commands.put(StoredReply.RESTORE, StoredReply::restore);
        commands.put(HiddenRows.COMMAND, HiddenRows::read);
        extension.addTo(commands, this);
    }

    /// Returns whether the engine has a command with this name.
    public boolean hasCommand(byte[] name) {
        return commands.get(name) != null;
    }

    /// Executes a command and returns its reply. The changes are collected in `workspace`. The caller must have checked
    /// the number of arguments.
    ///
    /// @throws Aborted if the command exceeds a limit
    /// @throws CommandDefect if the command throws an unexpected exception
    /// @throws IllegalArgumentException if [#hasCommand] returns false for the name of the command
    public Reply run(Request request, Workspace workspace, Client client) {
        Command command = commands.get(request.bytesAt(0));
        if (command == null) {
            throw new IllegalArgumentException("no command " + request.text(0));
        } else if (!workspace.environment().hasConditionalCommands() && ConditionalCommands.includes(request)) {
            // The client's node checks this too, but it cannot see the commands of a script.
            return ConditionalCommands.UPGRADE_REQUIRED;
        }
        Reply refusal = workspace.environment().refusalOf(request);
        return refusal == null ? run(command, request, workspace, client) : refusal;
    }

    private Reply run(Command command, Request request, Workspace workspace, Client client) {
        workspace.lookups().begin(request);
        try {
            return command.run(new Invocation(request, workspace, client, valueBytesMax));
        } catch (MalformedBytes malformed) {
            return Reply.error(String.valueOf(malformed.getMessage()));
        } catch (CommandError error) {
            return error.reply();
        } catch (IndexOutOfBoundsException
                | NoSuchElementException
                | NullPointerException
                | ClassCastException
                | ArithmeticException
                | NegativeArraySizeException
                | IllegalArgumentException defect) {
            // A bug in one command must not crash the node. The next leader would execute the same command and crash
            // too.
            throw new CommandDefect(request.text(0), defect);
        } finally {
            workspace.endCommand();
        }
    }

    /// Executes a client's whole command like [#run]. It also throws [Aborted] if there is no room for the changes
    /// ([RoomCheck]), or if the command is unknown, because it comes from a node that runs a newer version.
    public Reply runOrAbortIfUnknown(Request command, Workspace workspace, Client client) {
        try {
            Reply reply = runPart(command, workspace, client);
            RoomCheck.check(command, workspace);
            return reply;
        } catch (Aborted | CommandDefect failure) {
            workspace.lookups().showScriptCommands();
            throw failure;
        }
    }

    /// Executes a command like [#runOrAbortIfUnknown], but leaves the check for room to the enclosing operation.
    Reply runPart(Request command, Workspace workspace, Client client) {
        Command known = commands.get(command.bytesAt(0));
        if (known == null) {
            throw new Aborted("NOTSUPPORTED", "the leader does not know " + command.text(0) + "; nothing was done");
        }
        Reply reply = run(known, command, workspace, client);
        // In a namespace that commits across groups, a single script is a transaction too.
        CommandEnvironment environment = workspace.environment();
        if ((environment.commitsAcrossGroups() || environment.abortsForForeignKey())
                && safeguards.has(Safeguard.ABORT_FOR_FOREIGN_KEY)) {
            workspace.checkTransaction();
        }
        return reply;
    }

    /// Executes the commands of a transaction, and returns the list of their replies. A [Sequenced] transaction may
    /// return a single reply instead, such as an error.
    ///
    /// @throws Aborted if the transaction exceeds a limit, or if there is no room for its changes
    public Reply runAll(List<Request> commands, Workspace workspace, Client client) {
        try {
            Reply reply = runInOrder(commands, workspace, client);
            RoomCheck.check(commands, workspace);
            return reply;
        } catch (Aborted | CommandDefect failure) {
            workspace.lookups().showScriptCommands();
            throw failure;
        }
    }

    private Reply runInOrder(List<Request> commands, Workspace workspace, Client initialClient) {
        List<Reply> results = new ArrayList<>(commands.size());
        long replyBytes = 0;
        Client client = initialClient;
        for (Request command : commands) {
            workspace.checkTime();
            if (Sequenced.isOpeningCommand(command)) {
                // This command only carries the operation id. The remaining commands run as one operation, unless a
                // retry finds their stored reply.
                List<Request> remainingCommands = commands.subList(results.size() + 1, commands.size());
                Reply reply = sequencedReplies.run(
                        command.bytesAt(1), workspace, () -> runInOrder(remainingCommands, workspace, initialClient));
                if (!(reply instanceof Reply.Array(var replies))) {
                    return reply;
                }
                results.addAll(replies);
                break;
            }
            results.add(runPart(command, workspace, client));
            if (safeguards.has(Safeguard.ABORT_FOR_FOREIGN_KEY)) {
                workspace.checkTransaction();
            }
            // A command such as SELECT changes the client's state for the commands after it.
            client = client.afterCommand(command, results.getLast());
            replyBytes += Replies.estimateBytes(results.getLast());
            workspace.checkReplyLimit(replyBytes);
        }
        return new Reply.Array(results);
    }
}
