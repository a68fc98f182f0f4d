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
    private boolean keepsEnd;
    private @Nullable Expiry unit;
    private int endAt;

    private SetCommand(Request request) {
        for (int i = 3; i < request.size(); i++) {
            Expiry option = Expiry.optionAt(request, i);
            if (request.is(i, "NX") && !ifPresent) {
                ifAbsent = true;
            } else if (request.is(i, "XX") && !ifAbsent) {
                ifPresent = true;
            } else if (request.is(i, "GET")) {
                returnsOld = true;
            } else if (request.is(i, "KEEPTTL") && unit == null) {
                keepsEnd = true;
            } else if (option != null && !keepsEnd && (unit == null || unit == option) && i + 1 < request.size()) {
                unit = option;
                endAt = ++i;
            } else {
                throw Invocation.syntaxError();
            }
        }
    }

    private boolean dependsOnOld() {
        return ifAbsent || ifPresent || returnsOld || keepsEnd;
    }

    static Reply run(Invocation call) {
        SetCommand options = new SetCommand(call.request());
        Expiry unit = options.unit;
        long end = unit == null ? Item.NEVER : unit.endOfValueAt(call, options.endAt);
        Key key = call.key(1);
        if (!options.dependsOnOld()) {
            // No option depends on the old value, so it does not have to be read.
            call.set(key, call.request().at(2), end);
            return Replies.OK;
        }
        Reply old = options.returnsOld ? TextCommands.shown(call.text(key)) : Replies.NULL;
        Item before = call.keys().find(key);
        if (before == null ? options.ifPresent : options.ifAbsent) {
            return old;
        }
        if (options.keepsEnd) {
            call.change(key, call.request().at(2), "set");
        } else {
            call.set(key, call.request().at(2), end);
        }
        return options.returnsOld ? old : Replies.OK;
    }
}
