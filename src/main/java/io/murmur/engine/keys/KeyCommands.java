package io.murmur.engine.keys;

import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Registers the commands that work on keys of any type, and implements those that delete, count, copy and move keys.
public final class KeyCommands {

    /// The internal command `KV.FLUSH key`, which deletes a key without a keyspace event. Nodes send it for
    /// `FLUSHDB`. Clients cannot send it.
    public static final String FLUSH_KEY = "KV.FLUSH";

    /// A variant of `DUMP` that keeps all details, including those that `DUMP` omits to stay compatible with older
    /// Redis versions. Only backups and exports use it.
    public static final String EXACT_DUMP = "KV.DUMP";

    private static final Reply ONE = Reply.number(1);

    private KeyCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("DEL", KeyCommands::delete);
        commands.put("UNLINK", KeyCommands::delete);
        commands.put(FLUSH_KEY, call -> call.workspace().delete(call.key(1)) ? ONE : Replies.ZERO);
        commands.put("EXISTS", KeyCommands::countExisting);
        commands.put("TOUCH", KeyCommands::countExisting);
        commands.put("TYPE", KeyCommands::type);
        commands.put("RENAME", call -> rename(call, true));
        commands.put("RENAMENX", call -> rename(call, false));
        commands.put("COPY", KeyCommands::copy);
        commands.put("MOVE", KeyCommands::move);
        commands.put("SORT", call -> new SortCommand(call, true).run());
        commands.put("SORT_RO", call -> new SortCommand(call, false).run());
        commands.put("OBJECT", ObjectCommands::runObject);
        commands.put("MEMORY", ObjectCommands::runMemory);
        commands.put("DUMP", call -> PayloadCommands.dump(call, DumpWriter::write));
        commands.put(EXACT_DUMP, call -> PayloadCommands.dump(call, DumpWriter::writeExactly));
        commands.put("RESTORE", PayloadCommands::restore);
        commands.put("RESTORE-ASKING", PayloadCommands::restore);
        ExpiryCommands.addTo(commands);
        ListingCommands.addTo(commands);
        commands.put(AwaitCommand.NAME, AwaitCommand::run);
    }

    private static Reply delete(Invocation call) {
        int deleted = 0;
        for (Key key : call.keysAt(1, call.request().size())) {
            deleted += call.delete(key) ? 1 : 0;
        }
        return Reply.number(deleted);
    }

    private static Reply countExisting(Invocation call) {
        int found = 0;
        for (int i = 1; i < call.request().size(); i++) {
            found += call.workspace().has(call.key(i)) ? 1 : 0;
        }
        return Reply.number(found);
    }

    private static Reply type(Invocation call) {
        Item item = call.workspace().find(call.key(1));
        return new Reply.Simple(item == null ? "none" : item.content().typeName());
    }

    private static Reply rename(Invocation call, boolean replaces) {
        Key source = call.key(1);
        Key destination = call.key(2);
        Item item = call.workspace().find(source);
        if (item == null) {
            throw new CommandError("no such key");
        } else if (!replaces && call.workspace().has(destination)) {
            return Replies.ZERO;
        }
        if (!source.equals(destination)) {
            moveKey(call, source, destination, "rename");
        }
        return replaces ? Replies.OK : ONE;
    }

    /// Executes `COPY source destination [DB number] [REPLACE]`.
    private static Reply copy(Invocation call) {
        Request request = call.request();
        int database = call.database();
        boolean replaces = false;
        for (int i = 3; i < request.size(); i++) {
            if (request.is(i, "REPLACE")) {
                replaces = true;
            } else if (request.is(i, "DB") && i + 1 < request.size()) {
                database = parseDatabase(call, ++i);
            } else {
                throw Invocation.syntaxError();
            }
        }
        Key source = call.key(1);
        Key destination = call.key(database, request.bytesAt(2));
        if (source.equals(destination)) {
            throw new CommandError("source and destination objects are the same");
        }
        Item item = call.workspace().find(source);
        if (item == null || (!replaces && call.workspace().has(destination))) {
            return Replies.ZERO;
        }
        call.workspace().putCopy(source, destination, item);
        call.workspace().emitEvent(Notice.GENERIC, "copy_to", destination);
        return ONE;
    }

    private static Reply move(Invocation call) {
        int database = parseDatabase(call, 2);
        if (database == call.database()) {
            throw new CommandError("source and destination objects are the same");
        }
        Key source = call.key(1);
        Key destination = call.key(database, call.request().bytesAt(1));
        Item item = call.workspace().find(source);
        if (item == null || call.workspace().has(destination)) {
            return Replies.ZERO;
        }
        moveKey(call, source, destination, "move");
        return ONE;
    }

    private static int parseDatabase(Invocation call, int index) {
        int database = call.request().databaseNumber(index);
        if (database < 0 || database >= call.workspace().environment().databases()) {
            throw new CommandError("DB index is out of range");
        }
        return database;
    }

    private static void moveKey(Invocation call, Key source, Key destination, String event) {
        call.workspace().move(source, destination);
        StoredString.splitIfLarge(call.workspace(), destination);
        call.workspace().emitEvent(Notice.GENERIC, event + "_from", source);
        call.workspace().emitEvent(Notice.GENERIC, event + "_to", destination);
    }
}
