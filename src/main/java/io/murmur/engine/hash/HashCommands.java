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
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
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
        commands.put("HGET", call -> CollectionReplies.orNull(value(call)));
        commands.put("HEXISTS", call -> Reply.number(value(call) == null ? 0 : 1));
        commands.put("HSTRLEN", HashCommands::length);
        commands.put("HMGET", HashCommands::getMany);
        commands.put("HDEL", HashCommands::delete);
        commands.put("HLEN", call -> Reply.number(hash(call).size()));
        commands.put("HGETALL", call -> new Reply.Map(shown(hash(call).all(), true, true)));
        commands.put("HKEYS", call -> new Reply.Array(shown(hash(call).all(), true, false)));
        commands.put("HVALS", call -> new Reply.Array(shown(hash(call).all(), false, true)));
        commands.put("HINCRBY", HashCommands::add);
        commands.put("HINCRBYFLOAT", HashCommands::addReal);
        commands.put("HRANDFIELD", HashCommands::draw);
        commands.put(
                "HSCAN",
                call -> HashedNames.scan(
                        call, CollectionType.HASH, page -> shown(hash(call).among(page), true, true)));
        commands.put("HGETDEL", HashCommands::getAndDelete);
        FieldExpiryCommands.addTo(commands);
    }

    private static Hash hash(Invocation call) {
        return Hash.of(call.keys(), call.key(1));
    }

    private static byte @Nullable [] value(Invocation call) {
        return hash(call).get(call.request().at(2));
    }

    private static List<Reply> shown(List<Hash.Named> fields, boolean withNames, boolean withValues) {
        List<Reply> shown = new ArrayList<>();
        for (Hash.Named entry : fields) {
            if (withNames) {
                shown.add(Reply.bulk(entry.name().bytes()));
            }
            if (withValues) {
                shown.add(Reply.bulk(entry.field().value().bytes()));
            }
        }
        return shown;
    }

    private static Reply set(Invocation call) {
        Request request = call.request();
        if (request.size() % 2 != 0) {
            throw call.arityError();
        }
        Hash hash = hash(call);
        int added = 0;
        for (int i = 2; i < request.size(); i += 2) {
            added += hash.put(request.at(i), request.at(i + 1), Item.NEVER) ? 1 : 0;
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
        return CollectionReplies.forEach(call, field -> CollectionReplies.orNull(hash.get(field)));
    }

    private static Reply delete(Invocation call) {
        Hash hash = hash(call);
        int removed = 0;
        for (int i = 2; i < call.request().size(); i++) {
            removed += hash.remove(call.request().at(i)) ? 1 : 0;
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
        Reply values = FieldList.only(call).replyToEach(call, name -> {
            Reply value = CollectionReplies.orNull(hash.get(name));
            hash.remove(name);
            return value;
        });
        if (hash.size() < size) {
            hash.save("hdel");
        }
        return values;
    }

    private static Reply add(Invocation call) {
        long amount = call.request().number(3);
        Hash hash = hash(call);
        byte[] before = hash.get(call.request().at(2));
        long sum = NumberCommands.sumOf(
                before == null ? 0 : Request.ofBytes(before).number(0, "hash value is not an integer"), amount);
        hash.change(call.request().at(2), Value.of(Long.toString(sum)).bytes());
        hash.save("hincrby");
        return Reply.number(sum);
    }

    private static Reply addReal(Invocation call) {
        ExtendedReal amount = ExtendedReal.parse(call.request().at(3));
        if (amount.isInfinite()) {
            throw new CommandError("value is NaN or Infinity");
        }
        Hash hash = hash(call);
        byte[] before = hash.get(call.request().at(2));
        byte[] sum = NumberCommands.sumOf(
                before == null ? ExtendedReal.ZERO : ExtendedReal.parse(before, "hash value is not a float"), amount);
        hash.change(call.request().at(2), sum);
        hash.save("hincrbyfloat");
        return Reply.bulk(sum);
    }

    private static Reply draw(Invocation call) {
        long count = RandomElements.countOf(call.request(), "WITHVALUES");
        List<Hash.Named> drawn = hash(call).draw(count);
        return call.request().size() > 3
                ? CollectionReplies.pairs(
                        shown(drawn, true, true), call.client().isResp3())
                : CollectionReplies.oneOrAll(call, shown(drawn, true, false));
    }
}
