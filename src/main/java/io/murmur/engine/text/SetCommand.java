package io.murmur.engine.text;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `SET key value` or `MSETEX count key value...`. Both have the options `[NX | XX] [EX seconds
/// | PX millis | EXAT seconds | PXAT millis | KEEPTTL]`. `SET` also has `GET`, and a [ValueCondition] with its operand.
final class SetCommand {

    private static final int OPTIONS_INDEX = 3;

    private boolean ifAbsent;
    private boolean ifPresent;
    private boolean returnsOld;
    private boolean keepsTtl;
    private @Nullable Expiry unit;
    private int timeIndex;
    private @Nullable ValueCondition condition;
    private int operandIndex;

    private SetCommand(Request request, int optionsIndex) {
        for (int i = optionsIndex; i < request.size(); i++) {
            Expiry option = Expiry.parseOption(request, i);
            if (request.is(i, "NX") && !ifPresent) {
                ifAbsent = true;
            } else if (request.is(i, "XX") && !ifAbsent) {
                ifPresent = true;
            } else if (request.is(i, "GET")) {
                returnsOld = true;
            } else if (request.is(i, "KEEPTTL") && unit == null) {
                keepsTtl = true;
            } else if (option != null && !keepsTtl && (unit == null || unit == option) && i + 1 < request.size()) {
                unit = option;
                timeIndex = ++i;
            } else {
                parseCondition(request, i++);
            }
        }
    }

    /// As in Redis, a condition may be repeated, but must not follow another condition, `NX` or `XX`.
    private void parseCondition(Request request, int index) {
        ValueCondition option = ValueCondition.parseOption(request, index);
        boolean hasOther = ifAbsent || ifPresent || (condition != null && condition != option);
        if (option == null || hasOther || index + 1 == request.size()) {
            throw Invocation.syntaxError();
        }
        condition = option;
        operandIndex = index + 1;
    }

    private long parseExpiry(Invocation call) {
        return unit == null ? Item.NEVER : unit.parseValueExpiry(call, timeIndex);
    }

    private boolean dependsOnOld() {
        return ifAbsent || ifPresent || returnsOld || keepsTtl || condition != null;
    }

    private boolean allows(Invocation call, Key key) {
        // XX fails on a missing key, and NX on an existing one.
        return !(call.workspace().has(key) ? ifAbsent : ifPresent)
                && (condition == null || condition.holds(call, call.string(key), operandIndex));
    }

    static Reply run(Invocation call) {
        SetCommand options = new SetCommand(call.request(), OPTIONS_INDEX);
        long expiresAt = options.parseExpiry(call);
        Key key = call.key(1);
        if (!options.dependsOnOld()) {
            // No option depends on the old value, so it does not have to be read.
            call.set(key, call.request().bytesAt(2), expiresAt);
            return Replies.OK;
        }
        Reply oldValueReply = options.returnsOld ? TextCommands.toReply(call.text(key)) : Replies.NULL;
        if (!options.allows(call, key)) {
            return oldValueReply;
        }
        if (options.keepsTtl) {
            call.replaceKeepingExpiry(key, call.request().bytesAt(2), "set");
        } else {
            call.set(key, call.request().bytesAt(2), expiresAt);
        }
        return options.returnsOld ? oldValueReply : Replies.OK;
    }

    /// Executes `MSETEX`, which sets all of its keys or none.
    static Reply runForSeveral(Invocation call) {
        Request request = call.request();
        int count = TextCommands.parsePairCount(request);
        SetCommand options = new SetCommand(request, 2 + 2 * count);
        if (options.returnsOld || options.condition != null) {
            throw Invocation.syntaxError();
        }
        long expiresAt = options.parseExpiry(call);
        // Validate all keys before writing any, because a key may be rejected.
        List<Key> keys =
                IntStream.range(0, count).mapToObj(i -> call.key(2 + 2 * i)).toList();
        if ((options.ifAbsent || options.ifPresent) && !keys.stream().allMatch(key -> options.allows(call, key))) {
            return Replies.ZERO;
        }
        for (int i = 0; i < count; i++) {
            if (options.keepsTtl) {
                call.replaceKeepingExpiry(keys.get(i), request.bytesAt(3 + 2 * i), "set");
            } else {
                put(call.workspace(), keys.get(i), request.bytesAt(3 + 2 * i), expiresAt);
            }
        }
        return Reply.number(1);
    }

    /// Sets a key of `MSETEX`. In Redis, its two events have the opposite order to those of `SET`.
    private static void put(Workspace workspace, Key key, byte[] value, long expiresAt) {
        StoredString.put(workspace, key, value, expiresAt);
        if (expiresAt != Item.NEVER) {
            workspace.emitEvent(Notice.GENERIC, "expire", key);
        }
        workspace.emitEvent(Notice.TEXT, "set", key);
    }

    static boolean hasValueCondition(Request set) {
        return IntStream.range(OPTIONS_INDEX, set.size())
                .anyMatch(index -> ValueCondition.parseOption(set, index) != null);
    }
}
