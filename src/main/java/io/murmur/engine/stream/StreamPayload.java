package io.murmur.engine.stream;

import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Converts between a stream and the content of its `DUMP` payload.
public final class StreamPayload {
    private StreamPayload() {}

    public static StreamContent contentOf(Workspace keys, Elements elements) {
        StoredStream stream = new StoredStream(keys, elements);
        List<StreamContent.Entry> entries = new ArrayList<>();
        for (Element entry : stream.entries.all()) {
            entries.add(new StreamContent.Entry(
                    carried(EntryId.of(entry)),
                    stream.wordsOf(entry.value()).stream().map(Value::ofOwned).toList()));
        }
        return new StreamContent(
                entries,
                carried(stream.lastId),
                carried(stream.deletedIdMax),
                stream.entriesAdded,
                ConsumerGroup.allOf(stream).stream().map(StreamPayload::carried).toList());
    }

    private static StreamContent.Group carried(ConsumerGroup group) {
        List<StreamContent.Consumer> consumers = new ArrayList<>();
        for (ConsumerGroup.Reader reader : group.readers()) {
            List<StreamContent.Pending> pending = group.pendingOf(reader.number()).all().stream()
                    .map(group::deliveryOf)
                    .map(one -> new StreamContent.Pending(carried(one.id()), one.atMillis(), one.count()))
                    .toList();
            consumers.add(
                    new StreamContent.Consumer(reader.name(), reader.seenMillis(), reader.activeMillis(), pending));
        }
        return new StreamContent.Group(
                Value.ofOwned(group.name), carried(group.lastId()), group.entriesRead(), consumers);
    }

    private static StreamContent.StreamId carried(EntryId id) {
        return new StreamContent.StreamId(id.millis(), id.sequence());
    }

    private static EntryId stored(StreamContent.StreamId id) {
        return new EntryId(id.millis(), id.sequence());
    }

    /// Fills an empty stream with the content, and returns an action that saves it.
    public static Runnable prepare(Workspace keys, Elements empty, StreamContent content) {
        StoredStream stream = new StoredStream(keys, empty);
        stream.lastId = stored(content.lastId());
        stream.deletedIdMax = stored(content.deletedIdMax());
        stream.entriesAdded = content.entriesAdded();
        for (StreamContent.Entry entry : content.entries()) {
            stream.put(
                    stored(entry.id()), entry.words().stream().map(Value::bytes).toList());
        }
        for (StreamContent.Group carried : content.groups()) {
            ConsumerGroup group = ConsumerGroup.create(
                    stream, carried.name().bytes(), stored(carried.lastId()), carried.entriesRead());
            for (StreamContent.Consumer consumer : carried.consumers()) {
                ConsumerGroup.Reader reader = group.touch(consumer.name().bytes(), consumer.seenMillis());
                group.activate(reader, consumer.activeMillis());
                consumer.pending().forEach(one -> group.deliver(stored(one.id()), reader, one.atMillis(), one.count()));
            }
        }
        return stream::save;
    }
}
