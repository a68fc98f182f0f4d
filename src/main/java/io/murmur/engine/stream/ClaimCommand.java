package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// Parses and executes one `XCLAIM` or `XAUTOCLAIM`. These commands transfer pending entries (delivered, but not
/// acknowledged) to a consumer, and drop pending entries that were deleted from the stream.
final class ClaimCommand {
    private static final int IDS_AT = 5;
    private static final int COUNT_DEFAULT = 100;
    private static final long COUNT_MAX = Long.MAX_VALUE / EntryId.BYTES;

    /// The maximum number of pending entries that `XAUTOCLAIM` examines per requested entry.
    private static final int ATTEMPTS_PER_ENTRY = 10;

    private final Invocation call;
    private final Request request;
    private final long nowMillis;
    private final List<Reply> claimed = new ArrayList<>();
    private final List<Reply> deleted = new ArrayList<>();

    private long idleMillisMin;
    private long deliveredMillis;
    /// The delivery count given with `RETRYCOUNT`, or -1.
    private long deliveries = -1;
    private boolean isForced;
    private boolean showsIdsOnly;

    ClaimCommand(Invocation call) {
        this.call = call;
        this.request = call.request();
        this.nowMillis = call.keys().wallMillis();
        this.deliveredMillis = nowMillis;
    }

    /// Executes `XCLAIM key group consumer idle id... [option...]`.
    Reply claimNamed() {
        ConsumerGroup group = ConsumerGroup.at(call, 1, 2, "");
        idleMillisMin = request.number(4, "Invalid min-idle-time argument for XCLAIM");
        int optionsAt = IDS_AT;
        while (optionsAt < request.size() && EntryId.orNullAt(request, optionsAt) != null) {
            optionsAt++;
        }
        EntryId lastId = parseOptions(optionsAt);
        if (group.lastId().isBefore(lastId)) {
            group.moveTo(lastId, group.entriesRead());
        }
        ConsumerGroup.Reader reader = group.touch(request.at(3), nowMillis);
        for (int at = IDS_AT; at < optionsAt; at++) {
            claim(group, reader, EntryId.at(request, at));
        }
        save(group, reader);
        return new Reply.Array(claimed);
    }

    /// Parses the options of `XCLAIM`, and returns the id given with `LASTID`, or 0-0.
    private EntryId parseOptions(int from) {
        EntryId lastId = EntryId.MIN;
        for (int at = from; at < request.size(); at++) {
            if (request.is(at, "FORCE")) {
                isForced = true;
            } else if (request.is(at, "JUSTID")) {
                showsIdsOnly = true;
            } else if (call.hasOption(at, "IDLE", 1)) {
                deliveredMillis = nowMillis - request.number(++at, "Invalid IDLE option argument for XCLAIM");
            } else if (call.hasOption(at, "TIME", 1)) {
                deliveredMillis = request.number(++at, "Invalid TIME option argument for XCLAIM");
            } else if (call.hasOption(at, "RETRYCOUNT", 1)) {
                deliveries = request.number(++at, "Invalid RETRYCOUNT option argument for XCLAIM");
            } else if (call.hasOption(at, "LASTID", 1)) {
                lastId = EntryId.at(request, ++at);
            } else {
                throw new CommandError("Unrecognized XCLAIM option '" + request.text(at) + "'");
            }
        }
        // The client's clock may differ from ours, so an impossible time is replaced instead of rejected.
        deliveredMillis = deliveredMillis < 0 ? nowMillis : Math.min(deliveredMillis, nowMillis);
        return lastId;
    }

    /// Executes `XAUTOCLAIM key group consumer idle start [COUNT count] [JUSTID]`.
    Reply claimIdle() {
        idleMillisMin = request.number(4, "Invalid min-idle-time argument for XAUTOCLAIM");
        EntryId start = EntryId.startAt(request, IDS_AT);
        long count = COUNT_DEFAULT;
        for (int at = IDS_AT + 1; at < request.size(); at++) {
            if (call.hasOption(at, "COUNT", 1)) {
                count = call.atLeast(1, ++at, "COUNT must be > 0");
            } else if (request.is(at, "JUSTID")) {
                showsIdsOnly = true;
            } else {
                throw Invocation.syntaxError();
            }
            if (count > COUNT_MAX) {
                throw new CommandError("COUNT must be > 0");
            }
        }
        ConsumerGroup group = ConsumerGroup.at(call, 1, 2, "");
        ConsumerGroup.Reader reader = group.touch(request.at(3), nowMillis);
        List<Element> next = group.pending.first(1, group.pending.between(start, EntryId.MAX));
        for (long attempts = count * ATTEMPTS_PER_ENTRY;
                attempts > 0 && !next.isEmpty() && claimed.size() + deleted.size() < count;
                attempts--) {
            EntryId id = EntryId.of(next.getFirst());
            claim(group, reader, id);
            next = group.pending.first(1, group.pending.after(id));
        }
        save(group, reader);
        EntryId cursor = next.isEmpty() ? EntryId.MIN : EntryId.of(next.getFirst());
        return Reply.array(cursor.toReply(), new Reply.Array(claimed), new Reply.Array(deleted));
    }

    private void save(ConsumerGroup group, ConsumerGroup.Reader reader) {
        if (!claimed.isEmpty()) {
            group.activate(reader, nowMillis);
        }
        group.save();
    }

    private void claim(ConsumerGroup group, ConsumerGroup.Reader reader, EntryId id) {
        ConsumerGroup.Delivery before = group.delivery(id);
        if (!group.stream.has(id)) {
            group.acknowledge(id);
            deleted.add(id.toReply());
        // An entry that is not pending is claimed only with FORCE. A pending one must have been idle long enough.
        } else if (before == null ? isForced : before.idleMillis(nowMillis) >= idleMillisMin) {
            // JUSTID does not count as a delivery.
            long counted = (before == null ? 1 : before.count()) + (showsIdsOnly ? 0 : 1);
            group.deliver(id, reader, deliveredMillis, deliveries < 0 ? counted : deliveries);
            claimed.add(showsIdsOnly ? id.toReply() : group.stream.toReply(id));
        }
    }
}
