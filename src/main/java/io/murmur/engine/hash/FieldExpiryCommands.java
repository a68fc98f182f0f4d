package io.murmur.engine.hash;

import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.EnumSet;
import java.util.Set;

/// Implements the commands that set and read the expiry times of hash fields.
final class FieldExpiryCommands {

    private static final Reply ABSENT = Reply.number(-2);
    private static final Reply NO_EXPIRY = Reply.number(-1);
    private static final Reply CHANGED = Reply.number(1);
    private static final Reply DELETED = Reply.number(2);
    private static final long MILLIS_PER_SECOND = 1_000;

    /// The conditions of `HEXPIRE`. For `GT` and `LT`, a field without an expiry time counts as expiring infinitely
    /// late.
    private enum Condition {
        NX,
        XX,
        GT,
        LT;

        boolean allows(Field field, long expiresAt) {
            return switch (this) {
                case NX -> !field.expires();
                case XX -> field.expires();
                case GT -> expiresAt > field.expiresAt();
                case LT -> expiresAt < field.expiresAt();
            };
        }
    }

    private FieldExpiryCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("HEXPIRE", call -> expire(call, Expiry.EX));
        commands.put("HPEXPIRE", call -> expire(call, Expiry.PX));
        commands.put("HEXPIREAT", call -> expire(call, Expiry.EXAT));
        commands.put("HPEXPIREAT", call -> expire(call, Expiry.PXAT));
        commands.put("HPERSIST", FieldExpiryCommands::persist);
        commands.put("HTTL", call -> replyWithExpiry(call, call.workspace().relativeBaseMillis(), MILLIS_PER_SECOND));
        commands.put("HPTTL", call -> replyWithExpiry(call, call.workspace().relativeBaseMillis(), 1));
        commands.put("HEXPIRETIME", call -> replyWithExpiry(call, 0, MILLIS_PER_SECOND));
        commands.put("HPEXPIRETIME", call -> replyWithExpiry(call, 0, 1));
        commands.put("HGETEX", ExpiringValueCommand::get);
        commands.put("HSETEX", ExpiringValueCommand::set);
    }

    /// Executes `HEXPIRE key time [NX | XX | GT | LT] FIELDS count field...` or one of its variants.
    private static Reply expire(Invocation call, Expiry unit) {
        Hash hash = Hash.of(call.workspace(), call.key(1));
        long expiresAt = unit.parseFieldExpiry(call, 2);
        Set<Condition> conditions = EnumSet.noneOf(Condition.class);
        FieldList fields = FieldList.parseWithOptions(call, FieldList.Syntax.EXPIRE, index -> {
            for (Condition condition : Condition.values()) {
                if (call.request().is(index, condition.name())) {
                    conditions.add(condition);
                    return 1;
                }
            }
            return 0;
        });
        if (conditions.size() > 1) {
            throw new CommandError("Multiple condition flags specified");
        }
        FieldChanges changes = new FieldChanges(call, hash, expiresAt);
        Reply replies = fields.replyToEach(call, name -> {
            Field field = hash.find(name);
            if (field == null) {
                return ABSENT;
            } else if (!conditions.stream().allMatch(condition -> condition.allows(field, expiresAt))) {
                return Replies.ZERO;
            }
            changes.apply(name, field);
            return changes.isPast() ? DELETED : CHANGED;
        });
        changes.save();
        return replies;
    }

    private static Reply persist(Invocation call) {
        Hash hash = Hash.of(call.workspace(), call.key(1));
        FieldChanges changes = new FieldChanges(call, hash, Item.NEVER);
        Reply replies = FieldList.parseWithoutOptions(call.request()).replyToEach(call, name -> {
            Field field = hash.find(name);
            return field == null ? ABSENT : changes.apply(name, field) ? CHANGED : NO_EXPIRY;
        });
        changes.save();
        return replies;
    }

    /// Executes `HTTL` or one of its variants. As in Redis, these commands round up, whereas `TTL` rounds to the
    /// nearest second.
    private static Reply replyWithExpiry(Invocation call, long originMillis, long unitMillis) {
        Hash hash = Hash.of(call.workspace(), call.key(1));
        return FieldList.parseWithoutOptions(call.request()).replyToEach(call, name -> {
            Field field = hash.find(name);
            if (field == null) {
                return ABSENT;
            }
            return field.expires()
                    ? Reply.number(Math.ceilDiv(Math.max(0, field.expiresAt() - originMillis), unitMillis))
                    : NO_EXPIRY;
        });
    }
}
