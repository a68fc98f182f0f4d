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
    record Reader(long number, Value name, long seenMillis, long activeMillis) {}

    /// An entry that was delivered and not acknowledged.
    record Delivery(EntryId id, long readerNumber, Value readerName, long atMillis, long count) {
        long idleMillis(long nowMillis) {
            return Math.max(0, nowMillis - atMillis);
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
        group.moveTo(lastId, entriesRead);
        return group;
    }

    static @Nullable ConsumerGroup find(StoredStream stream, byte[] name) {
        byte[] stored = stream.groups.get(name);
        return stored == null ? null : read(stream, name, stored);
    }

    /// Opens the group whose key and name are in the given arguments.
    ///
    /// @param context the text to append to the error message if the group does not exist
    static ConsumerGroup at(Invocation call, int keyAt, int nameAt, String context) {
        Request request = call.request();
        ConsumerGroup group = find(StoredStream.at(call, keyAt), request.at(nameAt));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP",
                    "No such key '" + request.text(keyAt) + "' or consumer group '" + request.text(nameAt) + "'"
                            + context);
        }
        return group;
    }

    /// Opens the group that a request of the form `COMMAND SUBCOMMAND key group` names.
    static ConsumerGroup ofSubcommand(StoredStream stream, Request request) {
        ConsumerGroup group = find(stream, request.at(3));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP",
                    "No such consumer group '" + request.text(3) + "' for key name '" + request.text(2) + "'");
        }
        return group;
    }

    static List<ConsumerGroup> allOf(StoredStream stream) {
        return stream.groups.all().stream()
                .map(one -> read(stream, stream.groups.nameOf(one), one.value()))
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
    void moveTo(EntryId id, long read) {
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
        consumers.clear();
        stream.groups.remove(name);
    }

    @Nullable
    Reader reader(byte[] readerName) {
        byte[] stored = consumers.get(readerName);
        return stored == null ? null : readerOf(readerName, stored);
    }

    List<Reader> readers() {
        return consumers.all().stream()
                .map(one -> readerOf(consumers.nameOf(one), one.value()))
                .toList();
    }

    private static Reader readerOf(byte[] name, byte[] stored) {
        BytesReader in = new BytesReader(stored);
        long number = in.varint();
        long seenMillis = in.i64();
        // Earlier versions do not store the active time, and ignore it when they read a consumer.
        return new Reader(number, Value.ofOwned(name), seenMillis, in.isAtEnd() ? seenMillis : in.i64());
    }

    /// Updates the time at which a consumer was last seen. Creates the consumer if it does not exist.
    Reader touch(byte[] readerName, long millis) {
        Reader known = reader(readerName);
        hasNewConsumer |= known == null;
        return store(
                known == null
                        ? new Reader(stream.nextNumber(), Value.ofOwned(readerName), millis, NEVER_ACTIVE)
                        : new Reader(known.number(), known.name(), millis, known.activeMillis()));
    }

    /// Updates the time at which a consumer last received an entry.
    void activate(Reader reader, long millis) {
        store(new Reader(reader.number(), reader.name(), reader.seenMillis(), millis));
    }

    private Reader store(Reader reader) {
        consumers.put(
                reader.name().bytes(),
                new BytesWriter(3 * Long.BYTES)
                        .varint(reader.number())
                        .i64(reader.seenMillis())
                        .i64(reader.activeMillis())
                        .toByteArray());
        isChanged = true;
        return reader;
    }

    /// Removes a consumer and its pending entries, and returns the number of those entries.
    long remove(Reader reader) {
        List<Element> owned = pendingOf(reader.number()).all();
        owned.forEach(one -> pending.remove(EntryId.of(one).bytes()));
        pendingOf(reader.number()).clear();
        consumers.remove(reader.name().bytes());
        return owned.size();
    }

    Section pendingOf(long readerNumber) {
        return new Section(stream.elements, Section.PENDING_BY_CONSUMER, number, readerNumber);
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
    void deliver(EntryId id, Reader to, long atMillis, long count) {
        Delivery before = delivery(id);
        if (before != null) {
            pendingOf(before.readerNumber()).remove(id.bytes());
        }
        pendingOf(to.number()).put(id.bytes(), Value.EMPTY.bytes());
        pending.put(
                id.bytes(),
                new BytesWriter(2 * Long.BYTES + to.name().length())
                        .varint(to.number())
                        .bytes(to.name().bytes())
                        .i64(atMillis)
                        .varint(count)
                        .toByteArray());
        isChanged = true;
    }

    /// Removes an entry from the pending entries, and returns whether it was pending.
    boolean acknowledge(EntryId id) {
        Delivery before = delivery(id);
        if (before != null) {
            pending.remove(id.bytes());
            pendingOf(before.readerNumber()).remove(id.bytes());
            isChanged = true;
        }
        return before != null;
    }

    /// Saves the stream if a read, claim or acknowledgement has changed the group.
    void save() {
        if (hasNewConsumer) {
            stream.save("xgroup-createconsumer");
        } else if (isChanged) {
            stream.save();
        }
    }
}
