package io.murmur.engine.hash;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Parses and executes one `HGETEX` or `HSETEX`. These commands read or write hash fields and set their expiry times
/// in one step.
final class ExpiringValueCommand {
    private final Invocation call;
    private final Request request;

    /// The option that the command accepts instead of an expiry time: `PERSIST` or `KEEPTTL`.
    private final String noTimeOption;

    private boolean hasExpiryOption;
    private long expiresAt = Item.NEVER;
    private boolean ifNoneExists;
    private boolean ifAllExist;

    private ExpiringValueCommand(Invocation call, String noTimeOption) {
        this.call = call;
        this.request = call.request();
        this.noTimeOption = noTimeOption;
    }

    /// Executes `HGETEX key [EX seconds | PX millis | EXAT seconds | PXAT millis | PERSIST] FIELDS count field...`.
    static Reply get(Invocation call) {
        return new ExpiringValueCommand(call, "PERSIST").read();
    }

    /// Executes `HSETEX key [FNX | FXX] [EX seconds | PX millis | EXAT seconds | PXAT millis | KEEPTTL] FIELDS
    /// count field value...`.
    static Reply set(Invocation call) {
        return new ExpiringValueCommand(call, "KEEPTTL").write();
    }

    private Reply read() {
        Hash hash = Hash.of(call.workspace(), call.key(1));
        FieldList fields = FieldList.parseWithOptions(call, FieldList.Syntax.GET, this::parseExpiry);
        FieldChanges changes = new FieldChanges(call, hash, expiresAt);
        Reply values = fields.replyToEach(call, name -> {
            Field field = hash.find(name);
            if (field != null && hasExpiryOption) {
                changes.apply(name, field);
            }
            return field == null ? Replies.NULL : Reply.bulk(field.value().bytes());
        });
        changes.save();
        return values;
    }

    private Reply write() {
        FieldList fields = FieldList.parseWithOptions(call, FieldList.Syntax.SET, this::parseConditionOrExpiry);
        Hash hash = Hash.of(call.workspace(), call.key(1));
        for (int i = fields.from(); (ifNoneExists || ifAllExist) && i < fields.to(); i += 2) {
            // FXX fails on a missing field, and FNX on an existing one.
            if (hash.find(request.bytesAt(i)) == null ? ifAllExist : ifNoneExists) {
                return Replies.ZERO;
            }
        }
        boolean isPast = call.workspace().hasReached(expiresAt);
        for (int i = fields.from(); i < fields.to(); i += 2) {
            if (hasExpiryOption && expiresAt == Item.NEVER) {
                // The option is KEEPTTL.
                hash.putKeepingExpiry(request.bytesAt(i), request.bytesAt(i + 1));
            } else {
                hash.put(request.bytesAt(i), request.bytesAt(i + 1), isPast ? Item.NEVER : expiresAt);
            }
        }
        hash.save(isPast || expiresAt == Item.NEVER ? new String[] {"hset"} : new String[] {"hset", "hexpire"});
        if (isPast) {
            // The fields are written and then deleted, so that subscribers receive both events, as in Redis.
            for (int i = fields.from(); i < fields.to(); i += 2) {
                hash.remove(request.bytesAt(i));
            }
            hash.save("hdel");
        }
        return Reply.number(1);
    }

    private int parseConditionOrExpiry(int index) {
        if (!request.is(index, "FNX") && !request.is(index, "FXX")) {
            return parseExpiry(index);
        } else if (ifNoneExists || ifAllExist) {
            throw new CommandError("Only one of FXX or FNX arguments can be specified");
        }
        ifNoneExists = request.is(index, "FNX");
        ifAllExist = !ifNoneExists;
        return 1;
    }

    /// Parses an expiry option. Returns the number of arguments that it consumed, or 0 if the argument is not an
    /// expiry option.
    private int parseExpiry(int index) {
        Expiry unit = Expiry.parseOption(request, index);
        if (unit == null && !request.is(index, noTimeOption)) {
            return 0;
        } else if (hasExpiryOption) {
            throw new CommandError("Only one of EX, PX, EXAT, PXAT or " + noTimeOption + " arguments can be specified");
        }
        hasExpiryOption = true;
        if (unit == null) {
            return 1;
        } else if (index + 1 == request.size()) {
            throw new CommandError("missing expire time");
        }
        expiresAt = unit.parseFieldExpiry(call, index + 1);
        return 2;
    }
}
