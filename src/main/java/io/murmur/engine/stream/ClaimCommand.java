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
    private static final int FIRST_ID_INDEX = 5;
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
    private long retryCount = -1;
    private boolean isForced;
    private boolean isJustId;

    ClaimCommand(Invocation call) {
        this.call = call;
        this.request = call.request();
        this.nowMillis = call.workspace().wallMillis();
        this.deliveredMillis = nowMillis;
    }

    /// Executes `XCLAIM key group consumer idle id... [option...]`.
    Reply claimByIds() {
        ConsumerGroup group = ConsumerGroup.open(call, 1, 2, "");
        idleMillisMin = request.number(4, "Invalid min-idle-time argument for XCLAIM");
        int optionsIndex = FIRST_ID_INDEX;
        while (optionsIndex < request.size() && EntryId.parseArgumentOrNull(request, optionsIndex) != null) {
            optionsIndex++;
        }
        EntryId lastId = parseOptions(optionsIndex);
        FeedReaders.checkPending(group);
        if (group.lastId().isBefore(lastId)) {
            group.setPosition(lastId, group.entriesRead());
        }
        ConsumerGroup.Consumer consumer = group.touch(request.bytesAt(3), nowMillis);
        PageBudget budget = PageBudget.forConsumer(group.stream, request.bytesAt(3));
        for (int index = FIRST_ID_INDEX; index < optionsIndex && !budget.isFull(); index++) {
            claim(group, consumer, budget, EntryId.parseArgument(request, index));
        }
        save(group, consumer);
        return new Reply.Array(claimed);
    }

    /// Parses the options of `XCLAIM`, and returns the id given with `LASTID`, or 0-0.
    private EntryId parseOptions(int from) {
        EntryId lastId = EntryId.MIN;
        for (int index = from; index < request.size(); index++) {
            if (request.is(index, "FORCE")) {
                isForced = true;
            } else if (request.is(index, "JUSTID")) {
                isJustId = true;
            } else if (call.hasOption(index, "IDLE", 1)) {
                deliveredMillis = nowMillis - request.number(++index, "Invalid IDLE option argument for XCLAIM");
            } else if (call.hasOption(index, "TIME", 1)) {
                deliveredMillis = request.number(++index, "Invalid TIME option argument for XCLAIM");
            } else if (call.hasOption(index, "RETRYCOUNT", 1)) {
                retryCount = request.number(++index, "Invalid RETRYCOUNT option argument for XCLAIM");
            } else if (call.hasOption(index, "LASTID", 1)) {
                lastId = EntryId.parseArgument(request, ++index);
            } else {
                throw new CommandError("Unrecognized XCLAIM option '" + request.text(index) + "'");
            }
        }
        // The client's clock may differ from ours, so an impossible time is replaced instead of rejected.
        deliveredMillis = deliveredMillis < 0 ? nowMillis : Math.min(deliveredMillis, nowMillis);
        return lastId;
    }

    /// Executes `XAUTOCLAIM key group consumer idle start [COUNT count] [JUSTID]`.
    Reply claimIdle() {
        idleMillisMin = request.number(4, "Invalid min-idle-time argument for XAUTOCLAIM");
        EntryId start = EntryId.parseRangeStart(request, FIRST_ID_INDEX);
        long count = COUNT_DEFAULT;
        for (int index = FIRST_ID_INDEX + 1; index < request.size(); index++) {
            if (call.hasOption(index, "COUNT", 1)) {
                count = call.parseAtLeast(1, ++index, "COUNT must be > 0");
            } else if (request.is(index, "JUSTID")) {
                isJustId = true;
            } else {
                throw Invocation.syntaxError();
            }
            if (count > COUNT_MAX) {
                throw new CommandError("COUNT must be > 0");
            }
        }
        ConsumerGroup group = ConsumerGroup.open(call, 1, 2, "");
        FeedReaders.checkPending(group);
        ConsumerGroup.Consumer consumer = group.touch(request.bytesAt(3), nowMillis);
        PageBudget budget = PageBudget.forConsumer(group.stream, request.bytesAt(3));
        List<Element> nextPending = group.pending.first(1, group.pending.between(start, EntryId.MAX));
        for (long attempts = count * ATTEMPTS_PER_ENTRY;
                attempts > 0 && !nextPending.isEmpty() && claimed.size() + deleted.size() < count;
                attempts--) {
            EntryId id = EntryId.of(nextPending.getFirst());
            claim(group, consumer, budget, id);
            if (budget.isFull()) {
                break;
            }
            nextPending = group.pending.first(1, group.pending.after(id));
        }
        save(group, consumer);
        EntryId cursor = nextPending.isEmpty() ? EntryId.MIN : EntryId.of(nextPending.getFirst());
        return Reply.array(cursor.toReply(), new Reply.Array(claimed), new Reply.Array(deleted));
    }

    private void save(ConsumerGroup group, ConsumerGroup.Consumer consumer) {
        if (!claimed.isEmpty()) {
            group.markActive(consumer, nowMillis);
        }
        group.save();
    }

    private void claim(ConsumerGroup group, ConsumerGroup.Consumer consumer, PageBudget budget, EntryId id) {
        ConsumerGroup.Delivery previousDelivery = group.delivery(id);
        if (!group.stream.contains(id)) {
            group.acknowledge(id);
            deleted.add(id.toReply());
        } else if ((previousDelivery == null ? isForced : previousDelivery.idleMillis(nowMillis) >= idleMillisMin)
                && (isJustId || budget.admit(id))) {
            // An entry that is not pending is claimed only with FORCE. A pending one must have been idle long enough.
            // JUSTID does not count as a delivery.
            long deliveryCount = (previousDelivery == null ? 1 : previousDelivery.count()) + (isJustId ? 0 : 1);
            group.deliver(id, consumer, deliveredMillis, retryCount < 0 ? deliveryCount : retryCount);
            claimed.add(isJustId ? id.toReply() : group.stream.toReply(id));
        }
    }
}
