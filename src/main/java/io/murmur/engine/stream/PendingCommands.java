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
                ConsumerGroup.find(StoredStream.open(call, 1), call.request().bytesAt(2));
        if (group == null) {
            return Replies.ZERO;
        }
        int count = 0;
        for (EntryId id : EntryId.parseAll(call.request(), 3)) {
            count += group.acknowledge(id) ? 1 : 0;
        }
        group.save();
        return Reply.number(count);
    }

    /// Executes `XPENDING key group [[IDLE millis] start end count [consumer]]`.
    static Reply listPending(Invocation call) {
        Request request = call.request();
        if (request.size() == 3) {
            return summary(ConsumerGroup.open(call, 1, 2, ""));
        }
        boolean hasIdle = request.size() <= ARGUMENTS_MAX && call.hasOption(3, "IDLE", 2);
        long idleMillisMin = hasIdle ? request.number(4) : 0;
        int rangeIndex = hasIdle ? 5 : 3;
        if (request.size() < rangeIndex + 3 || request.size() > ARGUMENTS_MAX) {
            throw Invocation.syntaxError();
        }
        long count = request.number(rangeIndex + 2);
        EntryId first = EntryId.parseRangeStart(request, rangeIndex);
        EntryId last = EntryId.parseRangeEnd(request, rangeIndex + 1);
        ConsumerGroup group = ConsumerGroup.open(call, 1, 2, "");
        boolean hasConsumer = rangeIndex + 3 < request.size();
        ConsumerGroup.Consumer consumer = hasConsumer ? group.consumer(request.bytesAt(rangeIndex + 3)) : null;
        if (count <= 0 || (hasConsumer && consumer == null)) {
            return Replies.EMPTY_ARRAY;
        }
        // Without a consumer argument, list the pending entries of the whole group.
        Section pending = consumer == null ? group.pending : group.pendingOf(consumer.number());
        List<Reply> found = new ArrayList<>();
        pending.visit(pending.between(first, last), (_, element) -> {
            ConsumerGroup.Delivery delivery = group.deliveryOf(element);
            long idleMillis = delivery.idleMillis(call.workspace().wallMillis());
            if (idleMillis >= idleMillisMin) {
                found.add(Reply.array(
                        delivery.id().toReply(),
                        Reply.bulk(delivery.consumerName().bytes()),
                        Reply.number(idleMillis),
                        Reply.number(delivery.count())));
                call.workspace().reserveMemory(Replies.estimateBytes(found.getLast()));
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
        List<Reply> consumerReplies = new ArrayList<>();
        for (ConsumerGroup.Consumer consumer : group.listConsumers()) {
            long count = group.pendingOf(consumer.number()).size();
            if (count > 0) {
                consumerReplies.add(Reply.array(Reply.bulk(consumer.name().bytes()), Reply.bulk(Long.toString(count))));
            }
        }
        return Reply.array(
                Reply.number(size),
                group.pending.idAtEnd(true).toReply(),
                group.pending.idAtEnd(false).toReply(),
                new Reply.Array(consumerReplies));
    }
}
