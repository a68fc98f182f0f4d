package io.murmur.backup.load;

import io.murmur.encoding.rdb.StreamContent;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.transport.redis.Resp;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The [Pieces] of a stream. The first piece has the consumer groups, and further commands add the entries.
record StreamPieces(Key key, StreamContent stream) {

    private static final StreamId ZERO = new StreamId(0, 0);

    /// A stream without entries and groups.
    static final StreamContent EMPTY = new StreamContent(List.of(), ZERO, ZERO, 0, List.of());

    /// Returns the stream with only its groups. No command other than `RESTORE` can set the idle times of a consumer.
    static StreamContent firstPieceOf(StreamContent stream) {
        return new StreamContent(List.of(), ZERO, ZERO, 0, stream.groups());
    }

    /// Returns a stream that has an empty entry for each pending id, because `XCLAIM` accepts only existing entries.
    static StreamContent placeholdersOf(StreamContent stream) {
        List<StreamContent.Entry> entries = stream.groups().stream()
                .flatMap(group -> group.consumers().stream())
                .flatMap(consumer -> consumer.pending().stream())
                .map(StreamContent.Pending::id)
                .distinct()
                .sorted(Comparator.comparing(StreamId::millis, Long::compareUnsigned)
                        .thenComparing(StreamId::sequence, Long::compareUnsigned))
                .map(id -> new StreamContent.Entry(id, List.of(Value.EMPTY, Value.EMPTY)))
                .toList();
        return new StreamContent(entries, ZERO, ZERO, 0, List.of());
    }

    /// Returns the commands that turn [#EMPTY] into the first piece, if that is too large for a `RESTORE`. The idle
    /// times of the consumers start again, but those of the pending entries are kept.
    Stream<TargetCommand> groupCommands() {
        return Stream.of(
                        placeholdersOf(stream).entries().stream().map(this::add),
                        stream.groups().stream().flatMap(this::commandsOf),
                        Stream.of(
                                TargetCommand.forKey(key, "XTRIM", "MAXLEN", 0),
                                TargetCommand.forKey(key, "XSETID", format(ZERO))))
                .flatMap(Function.identity());
    }

    private Stream<TargetCommand> commandsOf(StreamContent.Group group) {
        var create = Resp.request(
                "XGROUP",
                "CREATE",
                key.name(),
                group.name(),
                format(group.lastId()),
                "ENTRIESREAD",
                group.entriesRead());
        return Stream.concat(
                Stream.of(new TargetCommand(key.database(), create)),
                group.consumers().stream().flatMap(consumer -> commandsOf(group.name(), consumer)));
    }

    private Stream<TargetCommand> commandsOf(Value group, StreamContent.Consumer consumer) {
        var create = Resp.request("XGROUP", "CREATECONSUMER", key.name(), group, consumer.name());
        return Stream.concat(
                Stream.of(new TargetCommand(key.database(), create)),
                consumer.pending().stream()
                        .map(pending -> TargetCommand.forKey(
                                key,
                                "XCLAIM",
                                group,
                                consumer.name(),
                                0,
                                format(pending.id()),
                                "TIME",
                                pending.deliveredMillis(),
                                "RETRYCOUNT",
                                pending.count(),
                                "FORCE",
                                "JUSTID")));
    }

    /// Returns the commands that follow the first piece.
    Stream<TargetCommand> entryCommands() {
        return Stream.concat(
                stream.entries().stream().map(this::add),
                // Set the stream's counters last, because each XADD changes them.
                Stream.of(TargetCommand.forKey(
                        key,
                        "XSETID",
                        format(stream.lastId()),
                        "ENTRIESADDED",
                        stream.entriesAdded(),
                        "MAXDELETEDID",
                        format(stream.deletedIdMax()))));
    }

    private TargetCommand add(StreamContent.Entry entry) {
        return TargetCommand.forKey(
                key,
                "XADD",
                Stream.concat(Stream.of(format(entry.id())), entry.fieldsAndValues().stream())
                        .toArray());
    }

    static String format(StreamId id) {
        return Long.toUnsignedString(id.millis()) + "-" + Long.toUnsignedString(id.sequence());
    }
}
