package io.murmur.engine;

import io.murmur.engine.collection.Popping;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Implements commands that have no keys, such as `PING` and `TIME`, for use in transactions and scripts.
final class KeylessCommands {

    private static final Reply PONG = new Reply.Simple("PONG");
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long MICROS_PER_MILLI = 1_000;

    private KeylessCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("PING", KeylessCommands::ping);
        commands.put("ECHO", call -> Reply.bulk(call.request().bytesAt(1)));
        commands.put("TIME", KeylessCommands::time);
        commands.put("PUBLISH", call -> publish(call, false));
        commands.put("SPUBLISH", call -> publish(call, true));
        commands.put("UNWATCH", _ -> Replies.OK);
        commands.put("SELECT", KeylessCommands::select);
        commands.put("WAIT", KeylessCommands::waitForReplicas);
        commands.put("WAITAOF", KeylessCommands::waitForDisks);
    }

    /// Executes `WAIT numreplicas timeout`. As in Redis, it does not block here. The reply is 0, because the changes
    /// of a transaction or script are replicated only after its end.
    private static Reply waitForReplicas(Invocation call) {
        var _ = call.request().number(1);
        checkTimeout(call, 2);
        return Replies.ZERO;
    }

    /// Executes `WAITAOF numlocal numreplicas timeout`, like [#waitForReplicas].
    private static Reply waitForDisks(Invocation call) {
        long local = call.request().number(1);
        if (local < 0 || local > 1) {
            throw new CommandError("value is out of range, value must between 0 and 1");
        }
        var _ = call.parseCount(2);
        checkTimeout(call, 3);
        return Reply.array(Replies.ZERO, Replies.ZERO);
    }

    private static void checkTimeout(Invocation call, int index) {
        var _ = Popping.checkedTimeout(call, call.request().number(index, "timeout is not an integer or out of range"));
    }

    /// Only validates the database number. [io.murmur.engine.keyspace.Client#afterCommand] switches the database.
    private static Reply select(Invocation call) {
        int database = call.request().databaseNumber(1);
        return database < 0 || database >= Key.DATABASES ? Reply.error("DB index is out of range") : Replies.OK;
    }

    private static Reply ping(Invocation call) {
        Request request = call.request();
        if (request.size() > 2) {
            throw new CommandError("wrong number of arguments for 'ping' command");
        }
        return request.size() == 2 ? Reply.bulk(request.bytesAt(1)) : PONG;
    }

    private static Reply time(Invocation call) {
        long millis = call.workspace().wallMillis();
        return Reply.array(
                Reply.bulk(Long.toString(millis / MILLIS_PER_SECOND)),
                Reply.bulk(Long.toString(millis % MILLIS_PER_SECOND * MICROS_PER_MILLI)));
    }

    private static Reply publish(Invocation call, boolean isSharded) {
        byte[] channel = call.request().bytesAt(1);
        call.workspace()
                .publish(new Notice.Published(
                        Value.ofOwned(channel), Value.ofOwned(call.request().bytesAt(2)), isSharded));
        return Reply.number(call.workspace().environment().countSubscribers(channel, isSharded));
    }
}
