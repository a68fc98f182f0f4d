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
        Group group = Group.find(StoredStream.at(call, 1), call.request().at(2));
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

    /// `XPENDING key group [[IDLE millis] start end count [consumer]]`.
    static Reply show(Invocation call) {
        Request request = call.request();
        if (request.size() == 3) {
            return summary(Group.at(call, 1, 2, ""));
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
        Group group = Group.at(call, 1, 2, "");
        boolean isOfOne = at + 3 < request.size();
        Group.Reader reader = isOfOne ? group.reader(request.at(at + 3)) : null;
        if (count <= 0 || (isOfOne && reader == null)) {
            return Replies.EMPTY;
        }
        Section pending = reader == null ? group.pending : group.pendingOf(reader.number());
        List<Reply> found = new ArrayList<>();
        pending.visit(pending.between(first, last), (_, element) -> {
            Group.Delivery one = group.deliveryOf(element);
            long idleMillis = one.idleMillis(call.keys().wallMillis());
            if (idleMillis >= idleMillisMin) {
                found.add(Reply.listing(
                        one.id().shown(),
                        Reply.bulk(one.readerName().bytes()),
                        Reply.number(idleMillis),
                        Reply.number(one.count())));
                call.keys().gather(Replies.weightOf(found.getLast()));
            }
            return found.size() < count;
        });
        return new Reply.Listing(found);
    }

    private static Reply summary(Group group) {
        long size = group.pending.size();
        if (size == 0) {
            return Reply.listing(Replies.ZERO, Replies.NULL, Replies.NULL, Replies.NO_LISTING);
        }
        List<Reply> readers = new ArrayList<>();
        for (Group.Reader reader : group.readers()) {
            long count = group.pendingOf(reader.number()).size();
            if (count > 0) {
                readers.add(Reply.listing(Reply.bulk(reader.name().bytes()), Reply.bulk(Long.toString(count))));
            }
        }
        return Reply.listing(
                Reply.number(size),
                group.pending.idAtEnd(true).shown(),
                group.pending.idAtEnd(false).shown(),
                new Reply.Listing(readers));
    }
}
