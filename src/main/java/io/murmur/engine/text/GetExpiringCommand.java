package io.murmur.engine.text;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Implements `GETEX key [EX seconds | PX millis | EXAT seconds | PXAT millis | PERSIST]`.
final class GetExpiringCommand {

    private GetExpiringCommand() {}

    static Reply run(Invocation call) {
        Request request = call.request();
        boolean persists = false;
        Expiry unit = null;
        int timeIndex = 0;
        for (int i = 2; i < request.size(); i++) {
            Expiry option = Expiry.parseOption(request, i);
            if (request.is(i, "PERSIST") && unit == null) {
                persists = true;
            } else if (option != null && !persists && (unit == null || unit == option) && i + 1 < request.size()) {
                // As in Redis, the same option may be repeated, but different ones may not be combined.
                unit = option;
                timeIndex = ++i;
            } else {
                throw Invocation.syntaxError();
            }
        }
        Key key = call.key(1);
        Item item = call.workspace().find(key);
        if (item == null) {
            return Replies.NULL;
        }
        Reply value = TextCommands.toReply(call.text(key));
        if (unit != null) {
            call.setExpiry(key, unit.parseValueExpiry(call, timeIndex));
        } else if (persists && item.expires()) {
            call.setExpiry(key, Item.NEVER);
        }
        return value;
    }
}
