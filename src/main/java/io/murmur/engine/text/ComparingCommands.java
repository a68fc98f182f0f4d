package io.murmur.engine.text;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;

/// Implements `DELEX` and `DELIFEQ`, which delete a string if a [ValueCondition] holds, and `DIGEST`.
final class ComparingCommands {

    private static final Reply ONE = Reply.number(1);

    private ComparingCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("DIGEST", ComparingCommands::digest);
        commands.put("DELEX", ComparingCommands::delete);
        commands.put("DELIFEQ", call -> deleteIf(call, ValueCondition.IFEQ, 2));
    }

    private static Reply digest(Invocation call) {
        StoredString string = call.string(call.key(1));
        return string.exists() ? Reply.bulk(ValueCondition.digestOf(call, string)) : Replies.NULL;
    }

    /// Executes `DELEX key [condition operand]`. As in Redis, the condition is checked only if the key exists.
    private static Reply delete(Invocation call) {
        Key key = call.key(1);
        if (call.request().size() == 2) {
            return call.delete(key) ? ONE : Replies.ZERO;
        } else if (call.request().size() != 4) {
            throw call.arityError();
        }
        Item item = call.workspace().find(key);
        if (item == null) {
            return Replies.ZERO;
        } else if (!item.content().isString()) {
            throw new CommandError("Key should be of string type if conditions are specified");
        }
        ValueCondition condition = ValueCondition.parseOption(call.request(), 2);
        if (condition == null) {
            throw new CommandError("Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        }
        return deleteIf(call, condition, 3);
    }

    private static Reply deleteIf(Invocation call, ValueCondition condition, int operandIndex) {
        Key key = call.key(1);
        return condition.holds(call, call.string(key), operandIndex) && call.delete(key) ? ONE : Replies.ZERO;
    }
}
