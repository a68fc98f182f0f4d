package io.murmur.engine.stream;

import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Converts between a stream and the content of its `DUMP` payload.
public final class StreamPayload {
    private StreamPayload() {}

    public static StreamContent contentOf(Workspace workspace, Elements elements) {
        StoredStream stream = new StoredStream(workspace, elements);
        List<StreamContent.Entry> entries = new ArrayList<>();
        for (Element entry : stream.entries.all()) {
            entries.add(new StreamContent.Entry(
                    dumped(EntryId.of(entry)),
                    stream.decodeFields(entry.value()).stream()
                            .map(Value::ofOwned)
                            .toList()));
        }
        return new StreamContent(
                entries,
                dumped(stream.lastId),
                dumped(stream.deletedIdMax),
                stream.entriesAdded,
                ConsumerGroup.allOf(stream).stream().map(StreamPayload::dumped).toList());
    }

    private static StreamContent.Group dumped(ConsumerGroup group) {
        List<StreamContent.Consumer> consumers = new ArrayList<>();
        for (ConsumerGroup.Consumer storedConsumer : group.listConsumers()) {
            List<StreamContent.Pending> pending = group.pendingOf(storedConsumer.number()).all().stream()
                    .map(group::deliveryOf)
                    .map(delivery -> new StreamContent.Pending(
                            dumped(delivery.id()), delivery.deliveredMillis(), delivery.count()))
                    .toList();
            consumers.add(new StreamContent.Consumer(
                    storedConsumer.name(), storedConsumer.seenMillis(), storedConsumer.activeMillis(), pending));
        }
        return new StreamContent.Group(
                Value.ofOwned(group.name), dumped(group.lastId()), group.entriesRead(), consumers);
    }

    private static StreamContent.StreamId dumped(EntryId id) {
        return new StreamContent.StreamId(id.millis(), id.sequence());
    }

    private static EntryId toEntryId(StreamContent.StreamId id) {
        return new EntryId(id.millis(), id.sequence());
    }

    /// Resets the greatest deleted id of a stream to 0-0, which no command can do. Does nothing for other keys.
    public static void forgetDeletions(Workspace workspace, Key key) {
        Item item = workspace.find(key);
        if (item != null && item.content() instanceof Content.Head(var type, _) && type == CollectionType.STREAM) {
            StoredStream stream = new StoredStream(workspace, Elements.of(workspace, key, type));
            stream.deletedIdMax = EntryId.MIN;
            stream.save();
            workspace.endCommand();
        }
    }

    /// Fills an empty stream with the content, and returns an action that saves it.
    public static Runnable prepare(Workspace workspace, Elements emptyElements, StreamContent content) {
        StoredStream stream = new StoredStream(workspace, emptyElements);
        stream.lastId = toEntryId(content.lastId());
        stream.deletedIdMax = toEntryId(content.deletedIdMax());
        stream.entriesAdded = content.entriesAdded();
        for (StreamContent.Entry entry : content.entries()) {
            stream.put(
                    toEntryId(entry.id()),
                    entry.fieldsAndValues().stream().map(Value::bytes).toList());
        }
        for (StreamContent.Group dumped : content.groups()) {
            ConsumerGroup group = ConsumerGroup.create(
                    stream, dumped.name().bytes(), toEntryId(dumped.lastId()), dumped.entriesRead());
            for (StreamContent.Consumer consumer : dumped.consumers()) {
                ConsumerGroup.Consumer storedConsumer =
                        group.touch(consumer.name().bytes(), consumer.seenMillis());
                group.markActive(storedConsumer, consumer.activeMillis());
                consumer.pending()
                        .forEach(delivery -> group.deliver(
                                toEntryId(delivery.id()),
                                storedConsumer,
                                delivery.deliveredMillis(),
                                delivery.count()));
            }
        }
        return stream::save;
    }
}
