package io.murmur.engine.list;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.Popping;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;

/// Implements the list commands that access elements at the ends or by index. [ListSearch] implements those that
/// search by value.
public final class ListCommands {
    private static final Popping POPPING = new Popping(CollectionType.LIST, "LEFT", "RIGHT");

    private ListCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("LPUSH", call -> push(call, true, true));
        commands.put("RPUSH", call -> push(call, false, true));
        commands.put("LPUSHX", call -> push(call, true, false));
        commands.put("RPUSHX", call -> push(call, false, false));
        commands.put("LPOP", call -> pop(call, true));
        commands.put("RPOP", call -> pop(call, false));
        commands.put("BLPOP", call -> popBlocking(call, true));
        commands.put("BRPOP", call -> popBlocking(call, false));
        commands.put("LMPOP", call -> popMany(call, false));
        commands.put("BLMPOP", call -> popMany(call, true));
        commands.put("RPOPLPUSH", call -> move(call, false, true, false));
        commands.put("BRPOPLPUSH", call -> move(call, false, true, true));
        commands.put("LMOVE", call -> move(call, false));
        commands.put("BLMOVE", call -> move(call, true));
        commands.put("LLEN", call -> Reply.number(list(call, 1).size()));
        commands.put("LINDEX", ListCommands::get);
        commands.put("LSET", ListCommands::set);
        commands.put("LRANGE", ListCommands::range);
        commands.put("LTRIM", ListCommands::trim);
        ListSearch.addTo(commands);
    }

    static Elements list(Invocation call, int index) {
        return Elements.of(call.workspace(), call.key(index), CollectionType.LIST);
    }

    private static Reply push(Invocation call, boolean isLeft, boolean createsIfMissing) {
        Elements list = list(call, 1);
        if (createsIfMissing || list.exists()) {
            for (int i = 2; i < call.request().size(); i++) {
                addAtEnd(call, list, isLeft, call.request().bytesAt(i));
            }
            list.save(isLeft ? "lpush" : "rpush");
        }
        return Reply.number(list.size());
    }

    private static void addAtEnd(Invocation call, Elements list, boolean isLeft, byte[] value) {
        list.insert(isLeft ? 0 : list.size(), value);
        call.workspace().effects().push(list.key(), isLeft, value);
    }

    static void remove(Invocation call, Elements list, long from, long to) {
        list.remove(from, to);
        call.workspace().effects().removeItems(list.key(), from, to);
    }

    private static Reply pop(Invocation call, boolean isLeft) {
        int size = call.request().size();
        if (size > 3) {
            throw call.arityError();
        }
        long count = size == 3 ? call.parseCount(2) : 1;
        Elements list = list(call, 1);
        return size == 3 && !list.exists()
                ? Replies.NULL_ARRAY
                : CollectionReplies.singleOrArray(call, removeFromEnd(call, list, isLeft, count));
    }

    private static Reply popBlocking(Invocation call, boolean isLeft) {
        return POPPING.popOneBlocking(
                call,
                list -> Reply.array(
                        Reply.bulk(list.key().name()),
                        removeFromEnd(call, list, isLeft, 1).getFirst()));
    }

    private static Reply popMany(Invocation call, boolean isBlocking) {
        return POPPING.popMany(
                call, isBlocking, (list, isLeft, count) -> new Reply.Array(removeFromEnd(call, list, isLeft, count)));
    }

    private static List<Reply> removeFromEnd(Invocation call, Elements list, boolean isLeft, long count) {
        Ranks ranks = Ranks.atEnd(isLeft, count, list.size());
        List<Reply> popped = toReplies(list, ranks);
        if (!popped.isEmpty()) {
            remove(call, list, ranks.from(), ranks.to());
            list.save(isLeft ? "lpop" : "rpop");
        }
        return isLeft ? popped : popped.reversed();
    }

    private static List<Reply> toReplies(Elements list, Ranks ranks) {
        return list.slice(ranks.from(), ranks.to()).stream()
                .map(element -> Reply.bulk(element.value()))
                .toList();
    }

    private static Reply move(Invocation call, boolean isBlocking) {
        return move(call, POPPING.isFirst(call.request(), 3), POPPING.isFirst(call.request(), 4), isBlocking);
    }

    private static Reply move(Invocation call, boolean fromLeft, boolean toLeft, boolean isBlocking) {
        long timeoutMillis =
                isBlocking ? Popping.timeoutMillis(call, call.request().size() - 1) : 0;
        Elements source = list(call, 1);
        if (!source.exists()) {
            if (isBlocking) {
                call.workspace().block(new Blocked(List.of(source.key()), timeoutMillis, call.request()));
            }
            return Replies.NULL;
        }
        // If both keys are the same, share one view. Only one view of a key may be modified at a time.
        Elements target = source.key().equals(call.key(2)) ? source : list(call, 2);
        long rank = fromLeft ? 0 : source.size() - 1;
        byte[] value = source.at(rank).value();
        source.remove(rank, rank + 1);
        addAtEnd(call, target, toLeft, value);
        // The removal is reported second, so that rotating a single element does not end the list and its expiry time.
        long shifted = toLeft && source.key().equals(target.key()) ? rank + 1 : rank;
        call.workspace().effects().removeItems(source.key(), shifted, shifted + 1);
        if (source.key().equals(target.key())) {
            byte[] name = source.key().name();
            source.effects()
                    .asCommand(
                            source.key(),
                            Request.ofWords(
                                    "LMOVE", name, name, fromLeft ? "LEFT" : "RIGHT", toLeft ? "LEFT" : "RIGHT"));
        }
        target.save(toLeft ? "lpush" : "rpush");
        source.save(fromLeft ? "lpop" : "rpop");
        return Reply.bulk(value);
    }

    /// Converts the index in argument 2 to a rank. The result is negative if the list has no such element.
    private static long parseRank(Elements list, Invocation call) {
        long index = call.request().number(2);
        return index >= list.size() ? -1 : index < 0 ? list.size() + index : index;
    }

    private static Reply get(Invocation call) {
        Elements list = list(call, 1);
        long rank = list.exists() ? parseRank(list, call) : -1;
        return rank < 0 ? Replies.NULL : Reply.bulk(list.at(rank).value());
    }

    private static Reply set(Invocation call) {
        Elements list = list(call, 1);
        if (!list.exists()) {
            throw new CommandError("no such key");
        }
        long rank = parseRank(list, call);
        if (rank < 0) {
            throw new CommandError("index out of range");
        }
        list.remove(rank, rank + 1);
        list.insert(rank, call.request().bytesAt(3));
        list.save("lset");
        return Replies.OK;
    }

    private static Reply range(Invocation call) {
        long first = call.request().number(2);
        long last = call.request().number(3);
        Elements list = list(call, 1);
        return new Reply.Array(toReplies(list, Ranks.between(first, last, list.size())));
    }

    private static Reply trim(Invocation call) {
        long first = call.request().number(2);
        long last = call.request().number(3);
        Elements list = list(call, 1);
        Ranks kept = Ranks.between(first, last, list.size());
        // Remove the tail first, so that the ranks of the head stay valid.
        remove(call, list, kept.to(), list.size());
        remove(call, list, 0, kept.from());
        list.save("ltrim");
        return Replies.OK;
    }
}
