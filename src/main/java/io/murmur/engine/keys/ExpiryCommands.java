package io.murmur.engine.keys;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Implements the commands that set and read the expiry time of a key, such as `EXPIRE`, `PERSIST` and `TTL`.
final class ExpiryCommands {

    private static final Reply ONE = Reply.number(1);
    private static final Reply NO_EXPIRY = Reply.number(-1);
    private static final Reply ABSENT = Reply.number(-2);
    private static final long MILLIS_PER_SECOND = 1_000;

    private ExpiryCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("EXPIRE", call -> expire(call, Expiry.EX));
        commands.put("PEXPIRE", call -> expire(call, Expiry.PX));
        commands.put("EXPIREAT", call -> expire(call, Expiry.EXAT));
        commands.put("PEXPIREAT", call -> expire(call, Expiry.PXAT));
        commands.put("PERSIST", ExpiryCommands::persist);
        commands.put("TTL", call -> expiryTime(call, true, MILLIS_PER_SECOND));
        commands.put("PTTL", call -> expiryTime(call, true, 1));
        commands.put("EXPIRETIME", call -> expiryTime(call, false, MILLIS_PER_SECOND));
        commands.put("PEXPIRETIME", call -> expiryTime(call, false, 1));
    }

    /// The options `NX`, `XX`, `GT` and `LT`, which make `EXPIRE` conditional.
    private record Conditions(boolean ifNoExpiry, boolean ifHasExpiry, boolean ifLater, boolean ifEarlier) {

        static Conditions parse(Request request) {
            boolean ifNoExpiry = false;
            boolean ifHasExpiry = false;
            boolean ifLater = false;
            boolean ifEarlier = false;
            for (int i = 3; i < request.size(); i++) {
                if (request.is(i, "NX")) {
                    ifNoExpiry = true;
                } else if (request.is(i, "XX")) {
                    ifHasExpiry = true;
                } else if (request.is(i, "GT")) {
                    ifLater = true;
                } else if (request.is(i, "LT")) {
                    ifEarlier = true;
                } else {
                    throw new CommandError("Unsupported option " + request.text(i));
                }
            }
            if (ifNoExpiry && (ifHasExpiry || ifLater || ifEarlier)) {
                throw new CommandError("NX and XX, GT or LT options at the same time are not compatible");
            } else if (ifLater && ifEarlier) {
                throw new CommandError("GT and LT options at the same time are not compatible");
            }
            return new Conditions(ifNoExpiry, ifHasExpiry, ifLater, ifEarlier);
        }

        /// Returns whether the new expiry time may be set. A key without an expiry time counts as expiring
        /// infinitely late.
        boolean allows(Item item, long expiryTime) {
            return !(ifNoExpiry && item.expires())
                    && !(ifHasExpiry && !item.expires())
                    && !(ifLater && expiryTime <= item.expiresAt())
                    && !(ifEarlier && expiryTime >= item.expiresAt());
        }
    }

    private static Reply expire(Invocation call, Expiry unit) {
        Conditions conditions = Conditions.parse(call.request());
        long expiryTime = unit.parseTime(call, 2);
        Key key = call.key(1);
        Item item = call.workspace().find(key);
        if (item == null || !conditions.allows(item, expiryTime)) {
            return Replies.ZERO;
        }
        call.setExpiry(key, expiryTime);
        return ONE;
    }

    private static Reply persist(Invocation call) {
        Key key = call.key(1);
        Item item = call.workspace().find(key);
        if (item == null || !item.expires()) {
            return Replies.ZERO;
        }
        call.setExpiry(key, Item.NEVER);
        return ONE;
    }

    private static Reply expiryTime(Invocation call, boolean isRelative, long unitMillis) {
        Item item = call.workspace().find(call.key(1));
        if (item == null) {
            return ABSENT;
        } else if (!item.expires()) {
            return NO_EXPIRY;
        }
        long millis =
                Math.max(0, item.expiresAt() - (isRelative ? call.workspace().relativeBaseMillis() : 0));
        // Round to the nearest unit.
        return Reply.number((millis + unitMillis / 2) / unitMillis);
    }
}
