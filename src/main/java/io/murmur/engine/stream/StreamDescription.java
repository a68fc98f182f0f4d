package io.murmur.engine.stream;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Implements the subcommands of `XINFO`, which describe a stream, its groups and their consumers.
final class StreamDescription {
    private static final int COUNT_DEFAULT = 10;

    /// Builds a map reply.
    private static final class MapBuilder {
        private final List<Reply> namesAndValues = new ArrayList<>();

        MapBuilder put(String name, Reply value) {
            namesAndValues.add(Reply.bulk(name));
            namesAndValues.add(value);
            return this;
        }

        MapBuilder put(String name, long value) {
            return put(name, Reply.number(value));
        }

        Reply built() {
            return new Reply.Map(namesAndValues);
        }
    }

    private final Invocation call;
    private final StoredStream stream;
    private final ReadCount readCount;

    private StreamDescription(Invocation call) {
        this.call = call;
        this.stream = StoredStream.openExisting(call, 2);
        this.readCount = ReadCount.of(stream);
    }

    static Reply run(Invocation call) {
        if (call.hasOption(1, "STREAM", 1)) {
            return new StreamDescription(call).describeStream();
        } else if (call.hasOption(1, "GROUPS", 1)) {
            return new StreamDescription(call).describeGroups();
        } else if (call.hasOption(1, "CONSUMERS", 2)) {
            return new StreamDescription(call).describeConsumers();
        }
        throw call.subcommandError();
    }

    private <T> Reply describeEach(List<T> items, Function<T, Reply> describe) {
        List<Reply> built = new ArrayList<>();
        for (T item : items) {
            built.add(describe.apply(item));
            call.workspace().reserveMemory(Replies.estimateBytes(built.getLast()));
        }
        return new Reply.Array(built);
    }

    private static MapBuilder newMapWithName(byte[] name) {
        return new MapBuilder().put("name", Reply.bulk(name));
    }

    private Reply describeConsumers() {
        ConsumerGroup group = ConsumerGroup.openForSubcommand(stream, call.request());
        return describeEach(
                group.listConsumers(),
                consumer -> newMapWithName(consumer.name().bytes())
                        .put("pending", group.pendingOf(consumer.number()).size())
                        .put("idle", millisSince(consumer.seenMillis()))
                        .put(
                                "inactive",
                                consumer.activeMillis() == ConsumerGroup.NEVER_ACTIVE
                                        ? -1
                                        : millisSince(consumer.activeMillis()))
                        .built());
    }

    private long millisSince(long millis) {
        return Math.max(0, call.workspace().wallMillis() - millis);
    }

    private Reply describeGroups() {
        return describeEach(ConsumerGroup.allOf(stream), group -> {
            MapBuilder counts = newMapWithName(group.name)
                    .put("consumers", group.consumers.size())
                    .put("pending", group.pending.size());
            return withProgress(counts, group).built();
        });
    }

    private MapBuilder withProgress(MapBuilder map, ConsumerGroup group) {
        long entriesRead = group.entriesRead();
        return map.put("last-delivered-id", group.lastId().toReply())
                .put("entries-read", entriesRead == ReadCount.UNKNOWN ? Replies.NULL : Reply.number(entriesRead))
                .put("lag", readCount.lagOf(group));
    }

    private Reply describeStream() {
        // Murmur has no radix tree, but clients expect these fields. Report plausible numbers.
        long nodes = Math.ceilDiv(readCount.length(), Trimming.BATCH_SIZE);
        MapBuilder map = new MapBuilder()
                .put("length", readCount.length())
                .put("radix-tree-keys", nodes)
                .put("radix-tree-nodes", nodes + 1)
                .put("last-generated-id", stream.lastId.toReply())
                .put("max-deleted-entry-id", stream.deletedIdMax.toReply())
                .put("entries-added", stream.entriesAdded)
                .put("recorded-first-entry-id", readCount.firstId().toReply());
        if (call.request().size() == 3) {
            return map.put("groups", stream.groups.size())
                    .put("first-entry", entryAtEnd(true))
                    .put("last-entry", entryAtEnd(false))
                    .built();
        }
        long count = parseFullCount();
        return map.put("entries", stream.toReply(stream.entries.first(count, stream.entries.ranks())))
                .put("groups", describeEach(ConsumerGroup.allOf(stream), group -> describeInFull(group, count)))
                .built();
    }

    private Reply entryAtEnd(boolean isFirst) {
        return readCount.length() == 0 ? Replies.NULL : stream.toReply(stream.entries.idAtEnd(isFirst));
    }

    /// Parses `FULL [COUNT count]`, and returns the maximum length of the lists in the reply.
    private long parseFullCount() {
        boolean hasCount = call.hasOption(4, "COUNT", 1);
        if (!call.request().is(3, "FULL") || call.request().size() != (hasCount ? 6 : 4)) {
            throw call.subcommandError();
        }
        long count = hasCount ? call.request().number(5) : COUNT_DEFAULT;
        return count < 0 ? COUNT_DEFAULT : count == 0 ? Long.MAX_VALUE : count;
    }

    private Reply describeInFull(ConsumerGroup group, long count) {
        Reply pending = describeEach(group.pending.first(count, group.pending.ranks()), element -> {
            ConsumerGroup.Delivery item = group.deliveryOf(element);
            return Reply.array(
                    item.id().toReply(),
                    Reply.bulk(item.consumerName().bytes()),
                    Reply.number(item.deliveredMillis()),
                    Reply.number(item.count()));
        });
        return withProgress(newMapWithName(group.name), group)
                .put("pel-count", group.pending.size())
                .put("pending", pending)
                .put(
                        "consumers",
                        describeEach(group.listConsumers(), consumer -> describeInFull(group, consumer, count)))
                .built();
    }

    private Reply describeInFull(ConsumerGroup group, ConsumerGroup.Consumer consumer, long count) {
        Section consumerPending = group.pendingOf(consumer.number());
        Reply pending = describeEach(consumerPending.first(count, consumerPending.ranks()), element -> {
            ConsumerGroup.Delivery item = group.deliveryOf(element);
            return Reply.array(item.id().toReply(), Reply.number(item.deliveredMillis()), Reply.number(item.count()));
        });
        return newMapWithName(consumer.name().bytes())
                .put("seen-time", consumer.seenMillis())
                .put("active-time", consumer.activeMillis())
                .put("pel-count", consumerPending.size())
                .put("pending", pending)
                .built();
    }
}
