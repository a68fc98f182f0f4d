package io.murmur.engine.text;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `SET key value [NX | XX] [GET] [EX seconds | PX millis | EXAT seconds | PXAT millis |
/// KEEPTTL]`.
final class SetCommand {

    private boolean ifAbsent;
    private boolean ifPresent;
    private boolean returnsOld;
    private boolean keepsTtl;
    private @Nullable Expiry unit;
    private int timeIndex;

    private SetCommand(Request request) {
        for (int i = 3; i < request.size(); i++) {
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
                throw Invocation.syntaxError();
            }
        }
    }

    private boolean dependsOnOld() {
        return ifAbsent || ifPresent || returnsOld || keepsTtl;
    }

    static Reply run(Invocation call) {
        SetCommand options = new SetCommand(call.request());
        Expiry unit = options.unit;
        long expiresAt = unit == null ? Item.NEVER : unit.parseValueExpiry(call, options.timeIndex);
        Key key = call.key(1);
        if (!options.dependsOnOld()) {
            // No option depends on the old value, so it does not have to be read.
            call.set(key, call.request().bytesAt(2), expiresAt);
            return Replies.OK;
        }
        Reply oldValueReply = options.returnsOld ? TextCommands.toReply(call.text(key)) : Replies.NULL;
        Item oldItem = call.workspace().find(key);
        // XX fails on a missing key, and NX on an existing one.
        if (oldItem == null ? options.ifPresent : options.ifAbsent) {
            return oldValueReply;
        }
        if (options.keepsTtl) {
            call.replaceKeepingExpiry(key, call.request().bytesAt(2), "set");
        } else {
            call.set(key, call.request().bytesAt(2), expiresAt);
        }
        return options.returnsOld ? oldValueReply : Replies.OK;
    }
}
