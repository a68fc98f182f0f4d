package io.murmur.engine.hash;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.collection.RandomElements;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.text.ExtendedReal;
import io.murmur.engine.text.NumberCommands;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Implements the hash commands. [FieldExpiryCommands] adds the commands for field expiry.
public final class HashCommands {
    private HashCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("HSET", HashCommands::set);
        commands.put("HMSET", call -> {
            set(call);
            return Replies.OK;
        });
        commands.put("HSETNX", call -> value(call) == null ? set(call) : Replies.ZERO);
        commands.put("HGET", call -> CollectionReplies.bulkOrNull(value(call)));
        commands.put("HEXISTS", call -> Reply.number(value(call) == null ? 0 : 1));
        commands.put("HSTRLEN", HashCommands::length);
        commands.put("HMGET", HashCommands::getMany);
        commands.put("HDEL", HashCommands::delete);
        commands.put("HLEN", call -> Reply.number(hash(call).size()));
        commands.put("HGETALL", call -> new Reply.Map(fieldReplies(hash(call).all(), true, true)));
        commands.put("HKEYS", call -> new Reply.Array(fieldReplies(hash(call).all(), true, false)));
        commands.put("HVALS", call -> new Reply.Array(fieldReplies(hash(call).all(), false, true)));
        commands.put("HINCRBY", HashCommands::increment);
        commands.put("HINCRBYFLOAT", HashCommands::incrementByFloat);
        commands.put("HRANDFIELD", HashCommands::randomFields);
        commands.put(
                "HSCAN",
                call -> HashedNames.scan(
                        call,
                        CollectionType.HASH,
                        page -> fieldReplies(hash(call).liveFieldsOf(page), true, true)));
        commands.put("HGETDEL", HashCommands::getAndDelete);
        FieldExpiryCommands.addTo(commands);
    }

    private static Hash hash(Invocation call) {
        return Hash.of(call.workspace(), call.key(1));
    }

    private static byte @Nullable [] value(Invocation call) {
        return hash(call).get(call.request().bytesAt(2));
    }

    private static List<Reply> fieldReplies(List<Hash.NamedField> fields, boolean withNames, boolean withValues) {
        List<Reply> fieldReplies = new ArrayList<>();
        for (Hash.NamedField entry : fields) {
            if (withNames) {
                fieldReplies.add(Reply.bulk(entry.name().bytes()));
            }
            if (withValues) {
                fieldReplies.add(Reply.bulk(entry.field().value().bytes()));
            }
        }
        return fieldReplies;
    }

    private static Reply set(Invocation call) {
        Request request = call.request();
        if (request.size() % 2 != 0) {
            throw call.arityError();
        }
        Hash hash = hash(call);
        int fields = request.size() / 2 - 1;
        IntUnaryOperator order =
                HashedNames.orderOfChanges(hash.elements(), fields, index -> request.bytesAt(2 + 2 * index));
        int added = 0;
        for (int step = 0; step < fields; step++) {
            int at = 2 + 2 * order.applyAsInt(step);
            added += hash.put(request.bytesAt(at), request.bytesAt(at + 1), Item.NEVER) ? 1 : 0;
        }
        hash.save("hset");
        return Reply.number(added);
    }

    private static Reply length(Invocation call) {
        byte[] value = value(call);
        return Reply.number(value == null ? 0 : value.length);
    }

    private static Reply getMany(Invocation call) {
        Hash hash = hash(call);
        return CollectionReplies.replyPerArgument(call, field -> CollectionReplies.bulkOrNull(hash.get(field)));
    }

    private static Reply delete(Invocation call) {
        Hash hash = hash(call);
        int removed = 0;
        for (int i = 2; i < call.request().size(); i++) {
            removed += hash.remove(call.request().bytesAt(i)) ? 1 : 0;
        }
        if (removed > 0) {
            hash.save("hdel");
        }
        return Reply.number(removed);
    }

    /// Executes `HGETDEL key FIELDS count field...`.
    private static Reply getAndDelete(Invocation call) {
        Hash hash = hash(call);
        long size = hash.size();
        Reply values = FieldList.parseWithoutOptions(call.request()).replyToEach(call, name -> {
            Reply value = CollectionReplies.bulkOrNull(hash.get(name));
            hash.remove(name);
            return value;
        });
        if (hash.size() < size) {
            hash.save("hdel");
        }
        return values;
    }

    private static Reply increment(Invocation call) {
        long amount = call.request().number(3);
        Hash hash = hash(call);
        byte[] oldValue = hash.get(call.request().bytesAt(2));
        long sum = NumberCommands.sumOf(
                oldValue == null ? 0 : Request.ofBytes(oldValue).number(0, "hash value is not an integer"), amount);
        hash.add(call.request().bytesAt(2), amount, sum);
        hash.save("hincrby");
        return Reply.number(sum);
    }

    private static Reply incrementByFloat(Invocation call) {
        ExtendedReal amount = ExtendedReal.parse(call.request().bytesAt(3));
        if (amount.isInfinite()) {
            throw new CommandError("value is NaN or Infinity");
        }
        Hash hash = hash(call);
        byte[] oldValue = hash.get(call.request().bytesAt(2));
        byte[] sum = NumberCommands.sumOf(
                oldValue == null ? ExtendedReal.ZERO : ExtendedReal.parse(oldValue, "hash value is not a float"),
                amount);
        hash.addFraction(call.request().bytesAt(2), sum);
        hash.save("hincrbyfloat");
        return Reply.bulk(sum);
    }

    private static Reply randomFields(Invocation call) {
        long count = RandomElements.parseCount(call.request(), "WITHVALUES");
        List<Hash.NamedField> drawn = hash(call).draw(count);
        return call.request().size() > 3
                ? CollectionReplies.pairs(
                        fieldReplies(drawn, true, true), call.client().isResp3())
                : CollectionReplies.singleOrArray(call, fieldReplies(drawn, true, false));
    }
}
