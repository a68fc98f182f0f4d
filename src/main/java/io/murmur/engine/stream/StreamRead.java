package io.murmur.engine.stream;

import io.murmur.capacity.Room;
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
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `XREAD` or `XREADGROUP`.
///
/// If the command finds no entries, it writes only a new consumer, or now and then the time at which its consumer was
/// seen. This matters because the command of a blocked client is executed repeatedly.
final class StreamRead {
    /// The id that represents `>`, as in Redis.
    private static final EntryId UNDELIVERED = EntryId.MAX;

    // The bounds on the time between two writes for a consumer that finds no entries.
    private static final long SEEN_MILLIS_MIN = 1_000;
    private static final long SEEN_MILLIS_MAX = 30_000;

    /// Each such write makes the leader check all clients that wait for the stream, so large groups write less often.
    private static final long SEEN_MILLIS_PER_CONSUMER = 100;

    private final Invocation call;
    private final Request request;
    private final boolean isGroupRead;

    private long count = Long.MAX_VALUE;
    private long timeoutMillis = -1;
    /// Whether delivered entries become pending until they are acknowledged. `NOACK` turns this off.
    private boolean keepsPending = true;

    /// Whether the entries of a change feed are returned as one string; see [FeedStream#pack].
    private boolean isPacked;

    private int groupIndex;
    private int firstKeyIndex;

    StreamRead(Invocation call, boolean isGroupRead) {
        this.call = call;
        this.request = call.request();
        this.isGroupRead = isGroupRead;
        for (int index = 1; firstKeyIndex == 0; ) {
            index += parseOption(index);
        }
        if ((request.size() - firstKeyIndex) % 2 != 0) {
            throw new CommandError("Unbalanced '" + call.name() + "' list of streams: for each stream key an ID or '"
                    + (isGroupRead ? '>' : '$') + "' must be specified.");
        } else if (isGroupRead && groupIndex == 0) {
            throw new CommandError("Missing GROUP option for XREADGROUP");
        }
    }

    /// Parses one option, and returns the number of arguments that it consumed.
    private int parseOption(int index) {
        if (call.hasOption(index, "BLOCK", 1)) {
            timeoutMillis = Popping.checkedTimeout(
                    call, request.number(index + 1, "timeout is not an integer or out of range"));
            return 2;
        } else if (call.hasOption(index, "COUNT", 1)) {
            count = request.number(index + 1) > 0 ? request.number(index + 1) : Long.MAX_VALUE;
            return 2;
        } else if (call.hasOption(index, "STREAMS", 1)) {
            firstKeyIndex = index + 1;
            return 1;
        } else if (call.hasOption(index, "GROUP", 2)) {
            requireGroup("GROUP");
            groupIndex = index + 1;
            return 3;
        } else if (call.hasOption(index, "NOACK", 0)) {
            requireGroup("NOACK");
            keepsPending = false;
            return 1;
        } else if (!isGroupRead && call.hasOption(index, "PACKED", 0)) {
            isPacked = true;
            return 1;
        }
        throw Invocation.syntaxError();
    }

    private void requireGroup(String option) {
        if (!isGroupRead) {
            throw new CommandError(
                    "The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
    }

    Reply run() {
        int streamCount = (request.size() - firstKeyIndex) / 2;
        // Validate all streams before changing any. Each stream is then opened again, because a key may be named
        // twice.
        List<EntryId> ids = IntStream.range(firstKeyIndex, firstKeyIndex + streamCount)
                .mapToObj(index -> parseId(index, index + streamCount))
                .toList();
        List<Reply> found = new ArrayList<>();
        for (int i = 0; i < streamCount; i++) {
            int keyIndex = firstKeyIndex + i;
            Reply entries = isGroupRead
                    ? readAsConsumer(group(keyIndex), ids.get(i))
                    : read(StoredStream.open(call, keyIndex), ids.get(i), request.is(keyIndex + streamCount, "+"));
            if (entries != null) {
                found.add(Reply.bulk(request.bytesAt(keyIndex)));
                found.add(entries);
            }
        }
        if (!found.isEmpty()) {
            return call.client().isResp3() ? new Reply.Map(found) : CollectionReplies.pairs(found, true);
        } else if (timeoutMillis >= 0) {
            call.workspace()
                    .block(new Blocked(
                            call.keysAt(firstKeyIndex, firstKeyIndex + streamCount),
                            timeoutMillis,
                            isGroupRead ? request : requestWithIds(ids)));
        }
        return Replies.NULL_ARRAY;
    }

    /// Returns the request with `$` resolved. A blocked `XREAD` must keep the id that `$` meant at first, or it
    /// would never see a new entry. The same holds for 0 in a change feed, or trimming could go unnoticed.
    private Request requestWithIds(List<EntryId> ids) {
        int firstIdIndex = request.size() - ids.size();
        return Request.ofBytes(IntStream.range(0, request.size())
                .mapToObj(index -> index < firstIdIndex || request.is(index, "+")
                        ? request.bytesAt(index)
                        : Value.of(ids.get(index - firstIdIndex).text()).bytes())
                .toArray(byte[][]::new));
    }

    private ConsumerGroup group(int keyIndex) {
        return ConsumerGroup.open(call, keyIndex, groupIndex, " in XREADGROUP with GROUP option");
    }

    private EntryId parseId(int keyIndex, int idIndex) {
        StoredStream stream = isGroupRead ? group(keyIndex).stream : StoredStream.open(call, keyIndex);
        if (isGroupRead && FeedStream.isFeed(stream)) {
            FeedReaders.checkPending(group(keyIndex));
        }
        boolean isAtEnd = request.is(idIndex, "$") || request.is(idIndex, "+");
        if (isGroupRead && isAtEnd) {
            String id = request.text(idIndex);
            throw new CommandError("The " + id + " ID is meaningless in the context of XREADGROUP: you want to read the"
                    + " history of this consumer by specifying a proper ID, or use the > ID to get new messages."
                    + " The " + id + " ID would just return an empty result set.");
        } else if (!isGroupRead && request.is(idIndex, ">")) {
            throw new CommandError("The > ID can be specified only when calling XREADGROUP using the GROUP"
                    + " <group> <consumer> option.");
        }
        if (isAtEnd) {
            return stream.lastId;
        } else if (request.is(idIndex, ">")) {
            if (FeedStream.isFeed(stream)) {
                var _ = FeedReaders.checkedPosition(stream, group(keyIndex).lastId());
            }
            return UNDELIVERED;
        }
        EntryId id = EntryId.parseArgument(request, idIndex);
        return isGroupRead ? id : FeedReaders.checkedPosition(stream, id);
    }

    /// @param wantsLast whether the id was `+`, which asks for the last entry instead of those after `afterId`
    private @Nullable Reply read(StoredStream stream, EntryId afterId, boolean wantsLast) {
        if (isPacked && !FeedStream.isFeed(stream)) {
            throw Invocation.syntaxError();
        }
        Section entries = stream.entries;
        PageBudget budget = PageBudget.forRead(stream, isPacked);
        List<Element> found =
                wantsLast ? budget.take(1, entries.ranks(), true) : budget.take(count, entries.after(afterId), false);
        if (found.isEmpty()) {
            return null;
        }
        return isPacked ? FeedStream.pack(found) : stream.toReply(found);
    }

    private @Nullable Reply readAsConsumer(ConsumerGroup group, EntryId afterId) {
        Reply entries = afterId.equals(UNDELIVERED) ? deliverNew(group) : deliverAgain(group, afterId);
        group.save();
        return entries;
    }

    private ConsumerGroup.Consumer touchConsumer(ConsumerGroup group) {
        return group.touch(request.bytesAt(groupIndex + 1), call.workspace().wallMillis());
    }

    /// Returns whether a read without entries must record that its consumer is alive. Programs delete idle consumers,
    /// and with them their pending entries.
    private boolean needsSeenTime(ConsumerGroup group, ConsumerGroup.Consumer consumer) {
        long idleMillis = call.workspace().untrackedMillis() - consumer.seenMillis();
        // Without disk space, the write would make the read fail.
        if (idleMillis < SEEN_MILLIS_MIN || call.workspace().environment().diskRoom() == Room.NONE) {
            return false;
        }
        // In Redis too, the idle time grows while the client is blocked.
        long blockedMillis = timeoutMillis == 0 ? SEEN_MILLIS_MAX : timeoutMillis / 2;
        long groupMillis = SEEN_MILLIS_PER_CONSUMER * group.consumers.size();
        return idleMillis >= Math.min(Math.max(blockedMillis, groupMillis), SEEN_MILLIS_MAX);
    }

    private @Nullable Reply deliverNew(ConsumerGroup group) {
        Section entries = group.stream.entries;
        List<Element> found = PageBudget.forConsumer(group.stream, request.bytesAt(groupIndex + 1))
                .take(count, entries.after(group.lastId()), false);
        if (found.isEmpty()) {
            ConsumerGroup.Consumer existing = group.consumer(request.bytesAt(groupIndex + 1));
            if (existing == null || needsSeenTime(group, existing)) {
                touchConsumer(group);
            }
            return null;
        }
        ConsumerGroup.Consumer consumer = touchConsumer(group);
        ReadCount counter = ReadCount.of(group.stream);
        long read = group.entriesRead();
        EntryId lastId = group.lastId();
        for (Element entry : found) {
            read = counter.afterReading(EntryId.of(entry), lastId, read);
            lastId = EntryId.of(entry);
            if (keepsPending) {
                group.deliver(EntryId.of(entry), consumer, call.workspace().wallMillis(), 1);
            }
        }
        if (keepsPending) {
            group.markActive(consumer, call.workspace().wallMillis());
        }
        group.setPosition(lastId, read);
        return group.stream.toReply(found);
    }

    private Reply deliverAgain(ConsumerGroup group, EntryId afterId) {
        ConsumerGroup.Consumer consumer = touchConsumer(group);
        Section consumerPending = group.pendingOf(consumer.number());
        PageBudget budget = PageBudget.forConsumer(group.stream, consumer.name().bytes());
        List<EntryId> ids = new ArrayList<>();
        consumerPending.visit(consumerPending.after(afterId), (_, element) -> {
            if (budget.admit(EntryId.of(element))) {
                call.workspace().reserveMemory(element.sizeBytes());
                ids.add(EntryId.of(element));
            }
            return !budget.isFull() && ids.size() < count;
        });
        List<Reply> replies = new ArrayList<>();
        for (EntryId id : ids) {
            replies.add(group.stream.toReply(id));
            if (group.stream.contains(id)) {
                long deliveries = Objects.requireNonNull(group.delivery(id)).count();
                group.deliver(id, consumer, call.workspace().wallMillis(), deliveries + 1);
            }
        }
        return new Reply.Array(replies);
    }
}
