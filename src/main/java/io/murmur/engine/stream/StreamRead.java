package io.murmur.engine.stream;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.Popping;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `XREAD` or `XREADGROUP`.
///
/// If the command finds no entries, it writes nothing except a new consumer. This matters because the command of a
/// blocked client is executed repeatedly.
final class StreamRead {
    /// The id that represents `>`, as in Redis.
    private static final EntryId UNDELIVERED = EntryId.MAX;

    private final Invocation call;
    private final Request request;
    private final boolean isOfGroup;

    private long count = Long.MAX_VALUE;
    private long timeoutMillis = -1;
    /// Whether delivered entries become pending until they are acknowledged. `NOACK` turns this off.
    private boolean keepsPending = true;
    private int groupAt;
    private int keysAt;

    StreamRead(Invocation call, boolean isOfGroup) {
        this.call = call;
        this.request = call.request();
        this.isOfGroup = isOfGroup;
        for (int at = 1; keysAt == 0; ) {
            at += parseOption(at);
        }
        if ((request.size() - keysAt) % 2 != 0) {
            throw new CommandError("Unbalanced '" + call.name() + "' list of streams: for each stream key an ID or '"
                    + (isOfGroup ? '>' : '$') + "' must be specified.");
        } else if (isOfGroup && groupAt == 0) {
            throw new CommandError("Missing GROUP option for XREADGROUP");
        }
    }

    /// Parses one option, and returns the number of arguments that it consumed.
    private int parseOption(int at) {
        if (call.hasOption(at, "BLOCK", 1)) {
            timeoutMillis =
                    Popping.checkedTimeout(call, request.number(at + 1, "timeout is not an integer or out of range"));
            return 2;
        } else if (call.hasOption(at, "COUNT", 1)) {
            count = request.number(at + 1) > 0 ? request.number(at + 1) : Long.MAX_VALUE;
            return 2;
        } else if (call.hasOption(at, "STREAMS", 1)) {
            keysAt = at + 1;
            return 1;
        } else if (call.hasOption(at, "GROUP", 2)) {
            requireGroup("GROUP");
            groupAt = at + 1;
            return 3;
        } else if (call.hasOption(at, "NOACK", 0)) {
            requireGroup("NOACK");
            keepsPending = false;
            return 1;
        }
        throw Invocation.syntaxError();
    }

    private void requireGroup(String option) {
        if (!isOfGroup) {
            throw new CommandError(
                    "The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
    }

    Reply run() {
        int streams = (request.size() - keysAt) / 2;
        // Validate all streams before changing any. Each stream is then opened again, because a key may be named
        // twice.
        List<EntryId> ids = IntStream.range(keysAt, keysAt + streams)
                .mapToObj(at -> idOf(at, at + streams))
                .toList();
        List<Reply> found = new ArrayList<>();
        for (int i = 0; i < streams; i++) {
            Reply entries = isOfGroup
                    ? readAsConsumer(group(keysAt + i), ids.get(i))
                    : read(StoredStream.at(call, keysAt + i), ids.get(i));
            if (entries != null) {
                found.add(Reply.bulk(request.at(keysAt + i)));
                found.add(entries);
            }
        }
        if (!found.isEmpty()) {
            return call.client().isResp3() ? new Reply.Map(found) : CollectionReplies.pairs(found, true);
        } else if (timeoutMillis >= 0) {
            call.keys()
                    .block(new Blocked(
                            call.keysAt(keysAt, keysAt + streams), timeoutMillis, isOfGroup ? request : withIds(ids)));
        }
        return Replies.NULL_ARRAY;
    }

    /// Returns the request with its ids resolved. A blocked `XREAD` must keep the id that `$` meant at first, or it
    /// would never see a new entry.
    private Request withIds(List<EntryId> ids) {
        int idsAt = request.size() - ids.size();
        return Request.ofBytes(IntStream.range(0, request.size())
                .mapToObj(at -> at < idsAt
                        ? request.at(at)
                        : Value.of(ids.get(at - idsAt).text()).bytes())
                .toArray(byte[][]::new));
    }

    private ConsumerGroup group(int keyAt) {
        return ConsumerGroup.at(call, keyAt, groupAt, " in XREADGROUP with GROUP option");
    }

    private EntryId idOf(int keyAt, int idAt) {
        StoredStream stream = isOfGroup ? group(keyAt).stream : StoredStream.at(call, keyAt);
        if (isOfGroup && request.is(idAt, "$")) {
            throw new CommandError("The $ ID is meaningless in the context of XREADGROUP: you want to read the"
                    + " history of this consumer by specifying a proper ID, or use the > ID to get new messages."
                    + " The $ ID would just return an empty result set.");
        } else if (!isOfGroup && request.is(idAt, ">")) {
            throw new CommandError("The > ID can be specified only when calling XREADGROUP using the GROUP"
                    + " <group> <consumer> option.");
        }
        return request.is(idAt, "$") ? stream.lastId : request.is(idAt, ">") ? UNDELIVERED : EntryId.at(request, idAt);
    }

    private @Nullable Reply read(StoredStream stream, EntryId after) {
        List<Element> found = stream.entries.first(count, stream.entries.after(after));
        return found.isEmpty() ? null : stream.toReply(found);
    }

    private @Nullable Reply readAsConsumer(ConsumerGroup group, EntryId after) {
        Reply entries = after.equals(UNDELIVERED) ? deliverNew(group) : deliverAgain(group, after);
        group.save();
        return entries;
    }

    private ConsumerGroup.Reader seeReader(ConsumerGroup group) {
        return group.touch(request.at(groupAt + 1), call.keys().wallMillis());
    }

    private @Nullable Reply deliverNew(ConsumerGroup group) {
        Section entries = group.stream.entries;
        List<Element> found = entries.first(count, entries.after(group.lastId()));
        if (found.isEmpty()) {
            // Create an unknown consumer, but do not update the seen time of an existing one. That would make each
            // empty read a write.
            if (group.reader(request.at(groupAt + 1)) == null) {
                seeReader(group);
            }
            return null;
        }
        ConsumerGroup.Reader reader = seeReader(group);
        ReadCount counter = ReadCount.of(group.stream);
        long read = group.entriesRead();
        EntryId last = group.lastId();
        for (Element entry : found) {
            read = counter.afterReading(EntryId.of(entry), last, read);
            last = EntryId.of(entry);
            if (keepsPending) {
                group.deliver(EntryId.of(entry), reader, call.keys().wallMillis(), 1);
            }
        }
        if (keepsPending) {
            group.activate(reader, call.keys().wallMillis());
        }
        group.moveTo(last, read);
        return group.stream.toReply(found);
    }

    private Reply deliverAgain(ConsumerGroup group, EntryId after) {
        ConsumerGroup.Reader reader = seeReader(group);
        Section owned = group.pendingOf(reader.number());
        List<Reply> replies = new ArrayList<>();
        for (Element element : owned.first(count, owned.after(after))) {
            ConsumerGroup.Delivery before = group.deliveryOf(element);
            replies.add(group.stream.toReply(before.id()));
            if (group.stream.has(before.id())) {
                group.deliver(before.id(), reader, call.keys().wallMillis(), before.count() + 1);
            }
        }
        return new Reply.Array(replies);
    }
}
