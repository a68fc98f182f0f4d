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
        private final List<Reply> flat = new ArrayList<>();

        MapBuilder with(String name, Reply value) {
            flat.add(Reply.bulk(name));
            flat.add(value);
            return this;
        }

        MapBuilder with(String name, long value) {
            return with(name, Reply.number(value));
        }

        Reply shown() {
            return new Reply.Map(flat);
        }
    }

    private final Invocation call;
    private final StoredStream stream;
    private final ReadCount counter;

    private StreamDescription(Invocation call) {
        this.call = call;
        this.stream = StoredStream.existingAt(call, 2);
        this.counter = ReadCount.of(stream);
    }

    static Reply run(Invocation call) {
        if (call.hasOption(1, "STREAM", 1)) {
            return new StreamDescription(call).ofStream();
        } else if (call.hasOption(1, "GROUPS", 1)) {
            return new StreamDescription(call).ofGroups();
        } else if (call.hasOption(1, "CONSUMERS", 2)) {
            return new StreamDescription(call).ofConsumers();
        }
        throw call.subcommandError();
    }

    private <T> Reply each(List<T> all, Function<T, Reply> describe) {
        List<Reply> shown = new ArrayList<>();
        for (T one : all) {
            shown.add(describe.apply(one));
            call.keys().gather(Replies.weightOf(shown.getLast()));
        }
        return new Reply.Array(shown);
    }

    private static MapBuilder named(byte[] name) {
        return new MapBuilder().with("name", Reply.bulk(name));
    }

    private Reply ofConsumers() {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(stream, call.request());
        return each(
                group.readers(),
                reader -> named(reader.name().bytes())
                        .with("pending", group.pendingOf(reader.number()).size())
                        .with("idle", since(reader.seenMillis()))
                        .with(
                                "inactive",
                                reader.activeMillis() == ConsumerGroup.NEVER_ACTIVE ? -1 : since(reader.activeMillis()))
                        .shown());
    }

    private long since(long millis) {
        return Math.max(0, call.keys().wallMillis() - millis);
    }

    private Reply ofGroups() {
        return each(ConsumerGroup.allOf(stream), group -> {
            MapBuilder counts =
                    named(group.name).with("consumers", group.consumers.size()).with("pending", group.pending.size());
            return withProgress(counts, group).shown();
        });
    }

    private MapBuilder withProgress(MapBuilder map, ConsumerGroup group) {
        long read = group.entriesRead();
        return map.with("last-delivered-id", group.lastId().toReply())
                .with("entries-read", read == ReadCount.UNKNOWN ? Replies.NULL : Reply.number(read))
                .with("lag", counter.lagOf(group));
    }

    private Reply ofStream() {
        // Murmur has no radix tree, but clients expect these fields. Report plausible numbers.
        long nodes = Math.ceilDiv(counter.length(), Trimming.STEP);
        MapBuilder map = new MapBuilder()
                .with("length", counter.length())
                .with("radix-tree-keys", nodes)
                .with("radix-tree-nodes", nodes + 1)
                .with("last-generated-id", stream.lastId.toReply())
                .with("max-deleted-entry-id", stream.deletedIdMax.toReply())
                .with("entries-added", stream.entriesAdded)
                .with("recorded-first-entry-id", counter.firstId().toReply());
        if (call.request().size() == 3) {
            return map.with("groups", stream.groups.size())
                    .with("first-entry", entryAtEnd(true))
                    .with("last-entry", entryAtEnd(false))
                    .shown();
        }
        long count = countOfFull();
        return map.with("entries", stream.toReply(stream.entries.first(count, stream.entries.ranks())))
                .with("groups", each(ConsumerGroup.allOf(stream), group -> inFull(group, count)))
                .shown();
    }

    private Reply entryAtEnd(boolean isFirst) {
        return counter.length() == 0 ? Replies.NULL : stream.toReply(stream.entries.idAtEnd(isFirst));
    }

    /// Parses `FULL [COUNT count]`, and returns the maximum length of the lists in the reply.
    private long countOfFull() {
        boolean hasCount = call.hasOption(4, "COUNT", 1);
        if (!call.request().is(3, "FULL") || call.request().size() != (hasCount ? 6 : 4)) {
            throw call.subcommandError();
        }
        long count = hasCount ? call.request().number(5) : COUNT_DEFAULT;
        return count < 0 ? COUNT_DEFAULT : count == 0 ? Long.MAX_VALUE : count;
    }

    private Reply inFull(ConsumerGroup group, long count) {
        Reply pending = each(group.pending.first(count, group.pending.ranks()), element -> {
            ConsumerGroup.Delivery one = group.deliveryOf(element);
            return Reply.array(
                    one.id().toReply(),
                    Reply.bulk(one.readerName().bytes()),
                    Reply.number(one.atMillis()),
                    Reply.number(one.count()));
        });
        return withProgress(named(group.name), group)
                .with("pel-count", group.pending.size())
                .with("pending", pending)
                .with("consumers", each(group.readers(), reader -> inFull(group, reader, count)))
                .shown();
    }

    private Reply inFull(ConsumerGroup group, ConsumerGroup.Reader reader, long count) {
        Section owned = group.pendingOf(reader.number());
        Reply pending = each(owned.first(count, owned.ranks()), element -> {
            ConsumerGroup.Delivery one = group.deliveryOf(element);
            return Reply.array(one.id().toReply(), Reply.number(one.atMillis()), Reply.number(one.count()));
        });
        return named(reader.name().bytes())
                .with("seen-time", reader.seenMillis())
                .with("active-time", reader.activeMillis())
                .with("pel-count", owned.size())
                .with("pending", pending)
                .shown();
    }
}
