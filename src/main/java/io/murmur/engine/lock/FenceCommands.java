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

    private static final int SHOWN_BYTES = 64;

    /// Executes `KV.FENCE token command [argument...]`. A read also raises the fence, so that an earlier holder of
    /// the lock cannot change data that the new holder has read.
    Reply fence(Invocation call) {
        long token = Tokens.at(call, 1);
        Request fenced = call.request().from(LockCommands.FENCED_COMMAND_AT);
        Workspace keys = call.keys();
        List<Key> fencesToRaise = new ArrayList<>();
        for (int at : keyPositions(fenced)) {
            Key fence = HiddenKeys.fence(call.key(call.database(), fenced.at(at)));
            long seen = Tokens.read(keys, fence);
            if (seen > token && safeguards.has(Safeguard.REFUSE_STALE_TOKEN)) {
                throw new CommandError(
                        "FENCED",
                        "the key '" + fenced.text(at, SHOWN_BYTES) + "' has seen the token " + seen
                                + ", which is higher than " + token + "; not executed");
            } else if (seen < token) {
                fencesToRaise.add(fence);
            }
        }
        long changedBefore = keys.changedBytes();
        Reply reply = engine.run(fenced, keys, call.client());
        // Also raise the fences after an error if something was written, because a script can fail after a write.
        if (!(reply instanceof Reply.Failure) || keys.changedBytes() != changedBefore) {
            fencesToRaise.forEach(fence -> Tokens.write(keys, fence, token));
        }
        return reply;
    }

    private List<Integer> keyPositions(Request fenced) {
        CommandFacts facts = table.find(fenced.at(0));
        if (facts != null && table.isContainer(facts)) {
            facts = table.findSubcommand(fenced);
        }
        List<Integer> positions = facts == null || !facts.accepts(fenced.size()) || !engine.knows(fenced.at(0))
                ? List.of()
                : facts.keys().in(fenced);
        if (positions.isEmpty()) {
            throw new CommandError("KV.FENCE needs a valid command with keys");
        }
        return positions;
    }

    /// Executes `KV.UNFENCE key`. Replies with the token of the removed fence, or with 0 if the key had none.
    static Reply unfence(Invocation call) {
        Key fence = HiddenKeys.fence(call.key(1));
        long seen = Tokens.read(call.keys(), fence);
        call.keys().delete(fence);
        return Reply.number(seen);
    }
}
