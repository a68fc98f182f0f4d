package io.murmur.engine;

import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.bits.BitCommands;
import io.murmur.engine.geo.GeoCommands;
import io.murmur.engine.hash.HashCommands;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Command;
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

/// Finds and runs commands. Thread-safe if its extension is.
public final class Engine {

    private static final int COMMANDS = 256;

    /// Commands that need more than the engine may use.
    @FunctionalInterface
    public interface Extension {
        void addTo(NameTable<Command> commands, Engine engine);
    }

    private final NameTable<Command> commands = new NameTable<>(COMMANDS);
    private final int valueBytesMax;
    private final SequencedReplies sequenced;
    private final Safeguards safeguards;

    /// @param valueBytesMax see [Invocation]
    public Engine(int valueBytesMax) {
        this(valueBytesMax, (_, _) -> {});
    }

    public Engine(int valueBytesMax, Extension extension) {
        this(valueBytesMax, extension, Safeguards.ALL);
    }

    public Engine(int valueBytesMax, Extension extension, Safeguards safeguards) {
        this.valueBytesMax = valueBytesMax;
        this.safeguards = safeguards;
        this.sequenced = new SequencedReplies(safeguards);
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
        PlainCommands.addTo(commands);
        ContextCommands.addTo(commands);
        commands.put(OnceCommand.NAME, new OnceCommand(commands));
        sequenced.addTo(commands, this);
        extension.addTo(commands, this);
    }

    /// Whether it carries out the command `name`.
    public boolean knows(byte[] name) {
        return commands.get(name) != null;
    }

    /// Runs a command, whose number of arguments has been checked, and returns its answer. The changes are in
    /// `keys`.
    ///
    /// @throws Aborted when it passes a limit
    /// @throws CommandDefect when the command has a defect
    /// @throws IllegalArgumentException when [#knows] is false for its name
    public Reply run(Request request, Workspace keys, Client client) {
        Command command = commands.get(request.at(0));
        if (command == null) {
            throw new IllegalArgumentException("no command " + request.text(0));
        }
        keys.lookups().begin(request);
        try {
            return command.run(new Invocation(request, keys, client, valueBytesMax));
        } catch (MalformedBytes fault) {
            return Reply.error(String.valueOf(fault.getMessage()));
        } catch (CommandError error) {
            return error.reply();
        } catch (IndexOutOfBoundsException
                | NoSuchElementException
                | NullPointerException
                | ClassCastException
                | ArithmeticException
                | NegativeArraySizeException
                | IllegalArgumentException defect) {
            // It must not end the node, or the next leader would end with the same command.
            throw new CommandDefect(request.text(0), defect);
        } finally {
            keys.lookups().end();
        }
    }

    /// Like [#run] for a command of another node, whose version may be later.
    public Reply runKnown(Request command, Workspace keys, Client client) {
        if (!knows(command.at(0))) {
            throw new Aborted("NOTSUPPORTED", "the leader does not know " + command.text(0) + "; nothing was done");
        }
        Reply reply = run(command, keys, client);
        // In a namespace that commits across groups, a single script is a transaction too.
        if (keys.surroundings().commitsAcrossGroups() && safeguards.has(Safeguard.ABORT_FOR_FOREIGN_KEY)) {
            keys.checkTransaction();
        }
        return reply;
    }

    /// Runs the commands of a transaction, and lists their replies. A [Sequenced] one may have another reply.
    public Reply runAll(List<Request> commands, Workspace keys, Client first) {
        List<Reply> results = new ArrayList<>(commands.size());
        long bytes = 0;
        Client client = first;
        for (Request command : commands) {
            keys.checkTime();
            if (Sequenced.opens(command)) {
                List<Request> rest = commands.subList(results.size() + 1, commands.size());
                Reply reply = sequenced.run(command.at(1), keys, () -> runAll(rest, keys, first));
                if (!(reply instanceof Reply.Listing(var replies))) {
                    return reply;
                }
                results.addAll(replies);
                break;
            }
            results.add(runKnown(command, keys, client));
            if (safeguards.has(Safeguard.ABORT_FOR_FOREIGN_KEY)) {
                keys.checkTransaction();
            }
            client = client.after(command, results.getLast());
            bytes += Replies.weightOf(results.getLast());
            keys.requireRoom(bytes);
        }
        return new Reply.Listing(results);
    }
}
