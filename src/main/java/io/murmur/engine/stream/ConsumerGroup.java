package io.murmur.engine.stream;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A mutable view of one consumer group of a stream.
final class ConsumerGroup {
    /// The active time of a consumer that has not received an entry yet.
    static final long NEVER_ACTIVE = -1;

    /// A consumer of the group.
    ///
    /// @param number the number that stands for the consumer in element names; see [Section]
    /// @param seenMillis the time at which the consumer last tried to read or claim
    /// @param activeMillis the time at which an entry last became pending for the consumer, or [#NEVER_ACTIVE]
    record Consumer(long number, Value name, long seenMillis, long activeMillis) {}

    /// An entry that was delivered and not acknowledged.
    record Delivery(EntryId id, long consumerNumber, Value consumerName, long deliveredMillis, long count) {
        long idleMillis(long nowMillis) {
            return Math.max(0, nowMillis - deliveredMillis);
        }
    }

    final StoredStream stream;
    final byte[] name;
    final Section consumers;
    final Section pending;

    private final long number;
    private EntryId lastId = EntryId.MIN;
    private long entriesRead;
    private boolean isChanged;
    private boolean hasNewConsumer;

    /// The name of an existing consumer whose new seen time no effect has reported yet, or null.
    private byte @Nullable [] unreportedConsumer;

    private ConsumerGroup(StoredStream stream, byte[] name, long number) {
        this.stream = stream;
        this.name = name;
        this.number = number;
        this.consumers = new Section(stream.elements, Section.CONSUMERS, number);
        this.pending = new Section(stream.elements, Section.PENDING, number);
    }

    static ConsumerGroup create(StoredStream stream, byte[] name, EntryId lastId, long entriesRead) {
        if (find(stream, name) != null) {
            throw new CommandError("BUSYGROUP", "Consumer Group name already exists");
        }
        ConsumerGroup group = new ConsumerGroup(stream, name, stream.nextNumber());
        group.storePosition(lastId, entriesRead);
        stream.report("XGROUP CREATE", () -> List.of(name, lastId.text(), "MKSTREAM", "ENTRIESREAD", entriesRead));
        return group;
    }

    static @Nullable ConsumerGroup find(StoredStream stream, byte[] name) {
        byte[] stored = stream.groups.get(name);
        return stored == null ? null : read(stream, name, stored);
    }

    /// Opens the group whose key and name are in the given arguments.
    ///
    /// @param errorSuffix the text to append to the error message if the group does not exist
    static ConsumerGroup open(Invocation call, int keyIndex, int nameIndex, String errorSuffix) {
        Request request = call.request();
        ConsumerGroup group = find(StoredStream.open(call, keyIndex), request.bytesAt(nameIndex));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP",
                    "No such key '" + request.text(keyIndex) + "' or consumer group '" + request.text(nameIndex) + "'"
                            + errorSuffix);
        }
        return group;
    }

    /// Opens the group that a request of the form `COMMAND SUBCOMMAND key group` names.
    static ConsumerGroup openForSubcommand(StoredStream stream, Request request) {
        ConsumerGroup group = find(stream, request.bytesAt(3));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP",
                    "No such consumer group '" + request.text(3) + "' for key name '" + request.text(2) + "'");
        }
        return group;
    }

    static List<ConsumerGroup> allOf(StoredStream stream) {
        return stream.groups.all().stream()
                .map(element -> read(stream, stream.groups.nameOf(element), element.value()))
                .toList();
    }

    private static ConsumerGroup read(StoredStream stream, byte[] name, byte[] stored) {
        BytesReader in = new BytesReader(stored);
        ConsumerGroup group = new ConsumerGroup(stream, name, in.varint());
        group.lastId = EntryId.readFrom(in);
        group.entriesRead = in.i64();
        return group;
    }

    /// Returns the last delivered id. Entries after it are new to the group.
    EntryId lastId() {
        return lastId;
    }

    /// Returns the number of entries that the group has read; see [ReadCount].
    long entriesRead() {
        return entriesRead;
    }

    /// Sets the last delivered id and the number of entries that the group has read.
    void setPosition(EntryId id, long read) {
        storePosition(id, read);
        stream.report("XGROUP SETID", () -> List.of(name, id.text(), "ENTRIESREAD", read));
    }

    private void storePosition(EntryId id, long read) {
        lastId = id;
        entriesRead = read;
        stream.groups.put(
                name,
                new BytesWriter(2 * EntryId.BYTES)
                        .varint(number)
                        .raw(id.bytes())
                        .i64(read)
                        .toByteArray());
        isChanged = true;
    }

    void destroy() {
        new Section(stream.elements, Section.PENDING_BY_CONSUMER, number).clear();
        pending.clear();
        stream.trimProgress.reset();
        consumers.clear();
        stream.groups.remove(name);
        stream.report("XGROUP DESTROY", () -> List.of(name));
    }

    @Nullable
    Consumer consumer(byte[] consumerName) {
        byte[] stored = consumers.get(consumerName);
        return stored == null ? null : decodeConsumer(consumerName, stored);
    }

    List<Consumer> listConsumers() {
        return consumers.all().stream()
                .map(element -> decodeConsumer(consumers.nameOf(element), element.value()))
                .toList();
    }

    private static Consumer decodeConsumer(byte[] name, byte[] stored) {
        BytesReader in = new BytesReader(stored);
        long number = in.varint();
        long seenMillis = in.i64();
        // Earlier versions do not store the active time, and ignore it when they read a consumer.
        return new Consumer(number, Value.ofOwned(name), seenMillis, in.isAtEnd() ? seenMillis : in.i64());
    }

    /// Updates the time at which a consumer was last seen. Creates the consumer if it does not exist.
    Consumer touch(byte[] consumerName, long millis) {
        Consumer existing = consumer(consumerName);
        if (existing == null) {
            hasNewConsumer = true;
            stream.report("XGROUP CREATECONSUMER", () -> List.of(name, consumerName));
        } else if (existing.seenMillis() != millis) {
            unreportedConsumer = consumerName;
        }
        return store(
                existing == null
                        ? new Consumer(stream.nextNumber(), Value.ofOwned(consumerName), millis, NEVER_ACTIVE)
                        : new Consumer(existing.number(), existing.name(), millis, existing.activeMillis()));
    }

    /// Updates the time at which a consumer last received an entry.
    void markActive(Consumer consumer, long millis) {
        store(new Consumer(consumer.number(), consumer.name(), consumer.seenMillis(), millis));
    }

    private Consumer store(Consumer consumer) {
        consumers.put(
                consumer.name().bytes(),
                new BytesWriter(3 * Long.BYTES)
                        .varint(consumer.number())
                        .i64(consumer.seenMillis())
                        .i64(consumer.activeMillis())
                        .toByteArray());
        isChanged = true;
        return consumer;
    }

    /// Removes a consumer and its pending entries, and returns the number of those entries.
    long remove(Consumer consumer) {
        List<Element> pendingEntries = pendingOf(consumer.number()).all();
        pendingEntries.forEach(element -> removePending(EntryId.of(element)));
        pendingOf(consumer.number()).clear();
        consumers.remove(consumer.name().bytes());
        stream.report("XGROUP DELCONSUMER", () -> List.of(name, consumer.name().bytes()));
        return pendingEntries.size();
    }

    Section pendingOf(long consumerNumber) {
        return new Section(stream.elements, Section.PENDING_BY_CONSUMER, number, consumerNumber);
    }

    /// Returns the delivery of an entry, or null if the entry is not pending.
    @Nullable
    Delivery delivery(EntryId id) {
        byte[] stored = pending.get(id.bytes());
        return stored == null ? null : deliveryOf(id, stored);
    }

    /// Returns the delivery for an element of [#pending] or [#pendingOf].
    Delivery deliveryOf(Element element) {
        EntryId id = EntryId.of(element);
        // The elements of a consumer's own section have no value, so the delivery must be looked up by its id.
        return element.value().length == 0 ? Objects.requireNonNull(delivery(id)) : deliveryOf(id, element.value());
    }

    private static Delivery deliveryOf(EntryId id, byte[] stored) {
        BytesReader in = new BytesReader(stored);
        return new Delivery(id, in.varint(), Value.ofOwned(in.bytes()), in.i64(), in.varint());
    }

    /// Makes an entry pending for a consumer, and removes it from its previous consumer.
    void deliver(EntryId id, Consumer recipient, long deliveredMillis, long count) {
        Delivery previousDelivery = delivery(id);
        if (previousDelivery != null) {
            pendingOf(previousDelivery.consumerNumber()).remove(id.bytes());
        }
        pendingOf(recipient.number()).put(id.bytes(), Value.EMPTY.bytes());
        pending.put(
                id.bytes(),
                new BytesWriter(2 * Long.BYTES + recipient.name().length())
                        .varint(recipient.number())
                        .bytes(recipient.name().bytes())
                        .i64(deliveredMillis)
                        .varint(count)
                        .toByteArray());
        stream.report(
                "XCLAIM",
                () -> List.of(
                        name,
                        recipient.name().bytes(),
                        0,
                        id.text(),
                        "TIME",
                        deliveredMillis,
                        "RETRYCOUNT",
                        count,
                        "FORCE",
                        "JUSTID"));
        unreportedConsumer = null;
        isChanged = true;
    }

    /// Removes an entry from the pending entries, and returns whether it was pending.
    boolean acknowledge(EntryId id) {
        Delivery previousDelivery = delivery(id);
        if (previousDelivery != null) {
            removePending(id);
            pendingOf(previousDelivery.consumerNumber()).remove(id.bytes());
            stream.report("XACK", () -> List.of(name, id.text()));
            isChanged = true;
        }
        return previousDelivery != null;
    }

    /// Removes the pending entries up to an id without reading them. Only for a change feed, which has no effects of
    /// its own, and no [TrimProgress].
    void dropPendingUpTo(EntryId last) {
        if (pending.between(EntryId.MIN, last).count() > 0) {
            pending.remove(pending.between(EntryId.MIN, last));
            for (Consumer consumer : listConsumers()) {
                Section own = pendingOf(consumer.number());
                own.remove(own.between(EntryId.MIN, last));
            }
        }
    }

    private void removePending(EntryId id) {
        pending.remove(id.bytes());
        stream.trimProgress.release(id);
    }

    /// Saves the stream if a read, claim or acknowledgement has changed the group.
    void save() {
        byte[] seen = unreportedConsumer;
        if (seen != null) {
            // No entry has the id 0-0, so this claim only marks the consumer as seen.
            stream.report("XCLAIM", () -> List.of(name, seen, 0, EntryId.MIN.text(), "JUSTID"));
        }
        if (hasNewConsumer) {
            stream.saveConsumed("xgroup-createconsumer");
        } else if (isChanged) {
            stream.saveConsumed();
        }
    }
}
