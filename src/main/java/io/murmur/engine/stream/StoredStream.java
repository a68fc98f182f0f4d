package io.murmur.engine.stream;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A mutable view of one stream. The ids and counters of the stream are stored in [Elements#attributes].
final class StoredStream {
    final Workspace workspace;
    final Elements elements;
    final Section entries;
    final Section groups;
    final TrimProgress trimProgress = new TrimProgress();

    /// The last id that was generated. New entries must have greater ids.
    EntryId lastId = EntryId.MIN;

    /// The greatest id that `XDEL` has removed.
    EntryId deletedIdMax = EntryId.MIN;

    long entriesAdded;

    /// The last number that was given to a group or consumer; see [Section].
    private long lastNumber;

    StoredStream(Workspace workspace, Elements elements) {
        this.workspace = workspace;
        this.elements = elements;
        this.entries = new Section(elements, Section.ENTRIES);
        this.groups = new Section(elements, Section.GROUPS);
        if (elements.exists()) {
            BytesReader in = new BytesReader(elements.attributes());
            lastId = EntryId.readFrom(in);
            deletedIdMax = EntryId.readFrom(in);
            entriesAdded = in.varint();
            lastNumber = in.varint();
            trimProgress.readFrom(in);
        }
    }

    /// Opens the stream whose key is in argument `index`. The stream is empty if the key does not exist.
    static StoredStream open(Invocation call, int index) {
        return new StoredStream(
                call.workspace(), Elements.of(call.workspace(), call.key(index), CollectionType.STREAM));
    }

    static StoredStream openExisting(Invocation call, int index) {
        StoredStream stream = open(call, index);
        if (!stream.exists()) {
            throw new CommandError("no such key");
        }
        return stream;
    }

    boolean exists() {
        return elements.exists();
    }

    /// Allocates a number for a new group or consumer.
    long nextNumber() {
        return ++lastNumber;
    }

    /// Stores an entry.
    ///
    /// @param fieldsAndValues the fields of the entry, each followed by its value
    void put(EntryId id, List<byte[]> fieldsAndValues) {
        BytesWriter out = new BytesWriter(fieldsAndValues.size() * Long.BYTES);
        fieldsAndValues.forEach(out::shared);
        entries.put(id.bytes(), out.toByteArray());
        // After XSETID, a new entry can have an id that trimming has passed.
        trimProgress.release(id);
    }

    /// Reports a step of a change to the change feed, as a command.
    ///
    /// @param command one word, or two for a subcommand
    /// @param arguments the words after the key
    void report(String command, Supplier<List<Object>> arguments) {
        elements.effects().changeStream(elements.key(), () -> {
            List<Object> words = new ArrayList<>(List.of(command.split(" ", -1)));
            words.add(elements.key().name());
            words.addAll(arguments.get());
            return words;
        });
    }

    /// Removes the oldest entries.
    void removeOldest(long count) {
        if (count > 0) {
            elements.remove(0, count);
            report("XTRIM", () -> List.of("MAXLEN", entries.size()));
        }
    }

    /// Removes existing entries that are not the oldest, as trimming does. Unlike [#delete], that does not raise
    /// [#deletedIdMax] to their ids.
    void trim(List<EntryId> ids) {
        ids.forEach(this::remove);
        if (!ids.isEmpty() && elements.effects().isRecording()) {
            // The effect XDEL raises that id, so XSETID must lower it again. XSETID cannot set it to 0-0, so both the
            // stream and its copies get the next id.
            deletedIdMax = deletedIdMax.equals(EntryId.MIN) ? EntryId.MIN.next() : deletedIdMax;
            report("XSETID", () -> List.of(lastId.text(), "MAXDELETEDID", deletedIdMax.text()));
        }
    }

    private boolean remove(EntryId id) {
        boolean existed = entries.remove(id.bytes());
        if (existed) {
            report("XDEL", () -> List.of(id.text()));
        }
        return existed;
    }

    /// Decodes the fields and values of a stored entry. The overhead of each one counts against the memory limit of
    /// the command.
    List<byte[]> decodeFields(byte[] stored) {
        if (FeedStream.isFeed(this)) {
            List<byte[]> fields = FeedEntry.ofStored(stored).fields();
            workspace.reserveFeedFields(fields.size());
            return fields;
        }
        List<byte[]> fieldsAndValues = new ArrayList<>();
        for (BytesReader in = new BytesReader(stored); !in.isAtEnd(); ) {
            workspace.reserveMemory(0);
            fieldsAndValues.add(in.bytes());
        }
        return fieldsAndValues;
    }

    /// Deletes an entry as `XDEL` does, and returns whether it existed.
    boolean delete(EntryId id) {
        boolean existed = remove(id);
        if (existed && deletedIdMax.isBefore(id)) {
            deletedIdMax = id;
        }
        return existed;
    }

    boolean contains(EntryId id) {
        return entries.get(id.bytes()) != null;
    }

    Reply toReply(List<Element> found) {
        return new Reply.Array(found.stream()
                .map(entry -> toReply(EntryId.of(entry), entry.value()))
                .toList());
    }

    /// Returns the reply for one entry. If the entry was deleted, the reply has nil instead of the fields.
    Reply toReply(EntryId id) {
        byte[] stored = entries.get(id.bytes());
        workspace.reserveMemory(stored == null ? 0 : stored.length);
        return stored == null ? Reply.array(id.toReply(), Replies.NULL_ARRAY) : toReply(id, stored);
    }

    private Reply toReply(EntryId id, byte[] stored) {
        return Reply.array(
                id.toReply(),
                new Reply.Array(decodeFields(stored).stream().map(Reply::bulk).toList()));
    }

    /// Saves the stream after entries were delivered, claimed, acknowledged or deleted. That drains a queue, so it may
    /// use the headroom above a size limit.
    void saveConsumed(String... events) {
        workspace.permitHeadroom();
        save(events);
    }

    void save(String... events) {
        BytesWriter attributes = new BytesWriter(3 * EntryId.BYTES)
                .raw(lastId.bytes())
                .raw(deletedIdMax.bytes())
                .varint(entriesAdded)
                .varint(lastNumber);
        trimProgress.writeTo(attributes);
        elements.setAttributes(attributes.toByteArray());
        elements.effects().onStreamSaved(elements.key());
        if (exists() && leavesEntriesUnchanged(events)) {
            elements.saveUnwatched(events);
        } else {
            elements.save(events);
        }
    }

    /// Returns whether a change with these events affects only consumer groups or the last id. As in Redis, `WATCH`
    /// ignores such a change. Every change of the entries has an event of its own.
    private static boolean leavesEntriesUnchanged(String... events) {
        for (String event : events) {
            if (!event.startsWith("xgroup-") && !event.equals("xsetid")) {
                return false;
            }
        }
        return true;
    }
}
