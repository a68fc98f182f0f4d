package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// Implements `XACK` and `XPENDING`, which acknowledge and list the pending entries of a consumer group.
final class PendingCommands {
    private static final int ARGUMENTS_MAX = 9;

    private PendingCommands() {}

    static Reply acknowledge(Invocation call) {
        ConsumerGroup group =
                ConsumerGroup.find(StoredStream.at(call, 1), call.request().at(2));
        if (group == null) {
            return Replies.ZERO;
        }
        int count = 0;
        for (EntryId id : EntryId.allFrom(call.request(), 3)) {
            count += group.acknowledge(id) ? 1 : 0;
        }
        group.save();
        return Reply.number(count);
    }

    /// Executes `XPENDING key group [[IDLE millis] start end count [consumer]]`.
    static Reply show(Invocation call) {
        Request request = call.request();
        if (request.size() == 3) {
            return summary(ConsumerGroup.at(call, 1, 2, ""));
        }
        boolean hasIdle = request.size() <= ARGUMENTS_MAX && call.hasOption(3, "IDLE", 2);
        long idleMillisMin = hasIdle ? request.number(4) : 0;
        int at = hasIdle ? 5 : 3;
        if (request.size() < at + 3 || request.size() > ARGUMENTS_MAX) {
            throw Invocation.syntaxError();
        }
        long count = request.number(at + 2);
        EntryId first = EntryId.startAt(request, at);
        EntryId last = EntryId.endAt(request, at + 1);
        ConsumerGroup group = ConsumerGroup.at(call, 1, 2, "");
        boolean hasConsumer = at + 3 < request.size();
        ConsumerGroup.Reader reader = hasConsumer ? group.reader(request.at(at + 3)) : null;
        if (count <= 0 || (hasConsumer && reader == null)) {
            return Replies.EMPTY;
        }
        // Without a consumer argument, list the pending entries of the whole group.
        Section pending = reader == null ? group.pending : group.pendingOf(reader.number());
        List<Reply> found = new ArrayList<>();
        pending.visit(pending.between(first, last), (_, element) -> {
            ConsumerGroup.Delivery delivery = group.deliveryOf(element);
            long idleMillis = delivery.idleMillis(call.keys().wallMillis());
            if (idleMillis >= idleMillisMin) {
                found.add(Reply.array(
                        delivery.id().toReply(),
                        Reply.bulk(delivery.readerName().bytes()),
                        Reply.number(idleMillis),
                        Reply.number(delivery.count())));
                call.keys().gather(Replies.weightOf(found.getLast()));
            }
            return found.size() < count;
        });
        return new Reply.Array(found);
    }

    private static Reply summary(ConsumerGroup group) {
        long size = group.pending.size();
        if (size == 0) {
            return Reply.array(Replies.ZERO, Replies.NULL, Replies.NULL, Replies.NULL_ARRAY);
        }
        List<Reply> readers = new ArrayList<>();
        for (ConsumerGroup.Reader reader : group.readers()) {
            long count = group.pendingOf(reader.number()).size();
            if (count > 0) {
                readers.add(Reply.array(Reply.bulk(reader.name().bytes()), Reply.bulk(Long.toString(count))));
            }
        }
        return Reply.array(
                Reply.number(size),
                group.pending.idAtEnd(true).toReply(),
                group.pending.idAtEnd(false).toReply(),
                new Reply.Array(readers));
    }
}
