package io.murmur.engine.lock;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// Implements `KV.FENCE` and `KV.UNFENCE`.
///
/// The fence of a key is the highest fencing token with which a command has accessed the key. The fence remains when
/// the key is deleted. Otherwise a stale writer could create the key again.
record FenceCommands(CommandTable table, Engine engine, Safeguards safeguards) {

    private static final int QUOTED_KEY_BYTES_MAX = 64;

    /// Executes `KV.FENCE token command [argument...]`. A read also raises the fence, so that an earlier holder of
    /// the lock cannot change data that the new holder has read.
    Reply fence(Invocation call) {
        long token = Tokens.parse(call, 1);
        Request wrappedCommand = call.request().subRequest(LockCommands.FENCED_COMMAND_INDEX);
        Workspace workspace = call.workspace();
        List<Key> fencesToRaise = new ArrayList<>();
        for (int position : keyPositions(wrappedCommand)) {
            Key fence = HiddenKeys.fence(call.key(call.database(), wrappedCommand.bytesAt(position)));
            long highestToken = Tokens.read(workspace, fence);
            if (highestToken > token && safeguards.has(Safeguard.REFUSE_STALE_TOKEN)) {
                throw new CommandError(
                        "FENCED",
                        "the key '" + wrappedCommand.text(position, QUOTED_KEY_BYTES_MAX) + "' has seen the token "
                                + highestToken + ", which is higher than " + token + "; not executed");
            } else if (highestToken < token) {
                fencesToRaise.add(fence);
            }
        }
        long changedBefore = workspace.changedBytes();
        Reply reply = engine.run(wrappedCommand, workspace, call.client());
        // Also raise the fences after an error if something was written, because a script can fail after a write.
        if (!(reply instanceof Reply.Failure) || workspace.changedBytes() != changedBefore) {
            fencesToRaise.forEach(fence -> Tokens.write(workspace, fence, token));
        }
        return reply;
    }

    private List<Integer> keyPositions(Request wrappedCommand) {
        CommandFacts facts = table.find(wrappedCommand.bytesAt(0));
        if (facts != null && table.isContainer(facts)) {
            facts = table.findSubcommand(wrappedCommand);
        }
        List<Integer> positions = facts == null
                        || !facts.acceptsArgumentCount(wrappedCommand.size())
                        || !engine.hasCommand(wrappedCommand.bytesAt(0))
                ? List.of()
                : facts.keys().positionsIn(wrappedCommand);
        if (positions.isEmpty()) {
            throw new CommandError("KV.FENCE needs a valid command with keys");
        }
        return positions;
    }

    /// Executes `KV.UNFENCE key`. Replies with the token of the removed fence, or with 0 if the key had none.
    static Reply unfence(Invocation call) {
        Key fence = HiddenKeys.fence(call.key(1));
        long highestToken = Tokens.read(call.workspace(), fence);
        call.workspace().delete(fence);
        return Reply.number(highestToken);
    }
}
