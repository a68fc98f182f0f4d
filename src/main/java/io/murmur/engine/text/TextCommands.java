package io.murmur.engine.text;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Registers the string commands, and implements those that read, replace or partially update a string.
public final class TextCommands {

    private static final Reply ONE = Reply.number(1);
    private static final Reply EMPTY = Reply.bulk(new byte[0]);
    private static final String INVALID_COUNT = "invalid numkeys value";

    private TextCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("GET", call -> toReply(call.text(call.key(1))));
        commands.put("SET", SetCommand::run);
        commands.put("SETNX", TextCommands::setIfAbsent);
        commands.put("SETEX", call -> setWithExpiry(call, Expiry.EX));
        commands.put("PSETEX", call -> setWithExpiry(call, Expiry.PX));
        commands.put("GETSET", TextCommands::getAndSet);
        commands.put("GETDEL", TextCommands::getAndDelete);
        commands.put("GETEX", GetExpiringCommand::run);
        commands.put("MGET", TextCommands::getMany);
        commands.put("MSET", TextCommands::setMany);
        commands.put("MSETNX", TextCommands::setManyIfAbsent);
        commands.put("MSETEX", SetCommand::runForSeveral);
        commands.put("APPEND", TextCommands::append);
        commands.put("STRLEN", call -> Reply.number(call.string(call.key(1)).length()));
        commands.put("GETRANGE", TextCommands::getRange);
        commands.put("SUBSTR", TextCommands::getRange);
        commands.put("SETRANGE", TextCommands::setRange);
        commands.put("LCS", CommonSubsequence::run);
        NumberCommands.addTo(commands);
        ComparingCommands.addTo(commands);
    }

    /// Returns whether a `SET` has a [ValueCondition].
    public static boolean hasValueCondition(Request set) {
        return SetCommand.hasValueCondition(set);
    }

    /// Returns the number of keys of `MSETEX count key value...`.
    ///
    /// @throws CommandError if the number is invalid, or if the request has fewer keys and values
    public static int parsePairCount(Request request) {
        long count = request.number(1, INVALID_COUNT);
        if (count < 1 || count > Integer.MAX_VALUE) {
            throw new CommandError(INVALID_COUNT);
        } else if (2 + 2 * count > request.size()) {
            throw new CommandError("wrong number of key-value pairs");
        }
        return (int) count;
    }

    static Reply toReply(@Nullable Value value) {
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    private static Reply setIfAbsent(Invocation call) {
        Key key = call.key(1);
        if (call.workspace().has(key)) {
            return Replies.ZERO;
        }
        call.set(key, call.request().bytesAt(2), Item.NEVER);
        return ONE;
    }

    private static Reply setWithExpiry(Invocation call, Expiry unit) {
        long expiresAt = unit.parseValueExpiry(call, 2);
        call.set(call.key(1), call.request().bytesAt(3), expiresAt);
        return Replies.OK;
    }

    private static Reply getAndSet(Invocation call) {
        Key key = call.key(1);
        Reply oldValue = toReply(call.text(key));
        call.set(key, call.request().bytesAt(2), Item.NEVER);
        return oldValue;
    }

    private static Reply getAndDelete(Invocation call) {
        Key key = call.key(1);
        Reply oldValue = toReply(call.text(key));
        call.delete(key);
        return oldValue;
    }

    private static Reply getMany(Invocation call) {
        List<Reply> values = new ArrayList<>();
        for (int i = 1; i < call.request().size(); i++) {
            Key key = call.key(i);
            Item item = call.workspace().find(key);
            call.workspace().reserveMemory(item == null ? 0 : StoredString.lengthOf(item.content()));
            // Unlike GET, MGET returns nil for a key of another type.
            values.add(item != null && item.content().isString() ? toReply(call.text(key, item)) : Replies.NULL);
        }
        return new Reply.Array(values);
    }

    private static Reply setMany(Invocation call) {
        requirePairs(call);
        putPairs(call);
        return Replies.OK;
    }

    private static Reply setManyIfAbsent(Invocation call) {
        requirePairs(call);
        for (int i = 1; i < call.request().size(); i += 2) {
            if (call.workspace().has(call.key(i))) {
                return Replies.ZERO;
            }
        }
        putPairs(call);
        return ONE;
    }

    private static void requirePairs(Invocation call) {
        if (call.request().size() % 2 == 0) {
            throw call.arityError();
        }
    }

    private static void putPairs(Invocation call) {
        // Validate all keys before writing any, because a key may be rejected.
        List<Key> keys = IntStream.range(0, call.request().size() / 2)
                .mapToObj(i -> call.key(1 + 2 * i))
                .toList();
        for (int i = 0; i < keys.size(); i++) {
            call.set(keys.get(i), call.request().bytesAt(2 + 2 * i), Item.NEVER);
        }
    }

    private static Reply append(Invocation call) {
        StoredString string = call.string(call.key(1));
        string.write(string.length(), call.request().bytesAt(2));
        string.save("append");
        return Reply.number(string.length());
    }

    private static Reply getRange(Invocation call) {
        long first = call.request().number(2);
        long last = call.request().number(3);
        StoredString string = call.string(call.key(1));
        if (first < 0 && last < 0 && first > last) {
            return EMPTY;
        }
        int length = string.length();
        // Negative indexes count from the end, and both ends are inclusive.
        long from = Math.max(0, first < 0 ? length + first : first);
        long to = Math.min(length - 1L, Math.max(0, last < 0 ? length + last : last));
        return from > to ? EMPTY : Reply.bulk(string.read((int) from, (int) to + 1));
    }

    private static Reply setRange(Invocation call) {
        long offset = call.request().number(2);
        if (offset < 0) {
            throw new CommandError("offset is out of range");
        }
        StoredString string = call.string(call.key(1));
        byte[] part = call.request().bytesAt(3);
        if (part.length > 0) {
            string.write(offset, part);
            string.save("setrange");
        }
        return Reply.number(string.length());
    }
}
