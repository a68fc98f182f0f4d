package io.murmur.backup.load;

import io.murmur.bytes.BytesReader;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.engine.collection.HashedNames;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Splits a value that is too large for one command into pieces. The first piece is a small value for `RESTORE`. Each
/// further piece is a list of commands that add to the value.
public final class Pieces {

    private static final int PIECE_BYTES_MAX = 1 << 20;
    private static final int PIECE_COMMANDS_MAX = 2_000;
    private static final int COMMAND_ELEMENTS_MAX = 500;

    /// Covers the lengths in a payload, and keeps a piece below the number of elements that `RESTORE` accepts.
    private static final long ELEMENT_OVERHEAD_BYTES = 32;

    private final Key key;
    private final Content firstPiece;
    private final Iterator<TargetCommand> remainingCommands;

    /// @param valueBytesMax the largest command argument that the cluster accepts, in bytes
    Pieces(Key key, Content value, int valueBytesMax) {
        Content content = withShortMemberFirst(value, valueBytesMax);
        Content first = firstPieceOf(content);
        boolean fits = fits(first, valueBytesMax);
        this.key = key;
        this.firstPiece = fits ? first : emptied(first);
        Iterable<TargetCommand> others = () -> switch (content) {
            case Content.Text(var text) ->
                remainingCommandsOf(text, valueBytesMax).iterator();
            case Content.Items(var items) -> addCommands("RPUSH", items.iterator(), List::of);
            case Content.Elements elements -> remainingCommandsOf(elements);
            case Content.ExpiringHash hash -> remainingCommandsOf(hash).iterator();
            case StreamContent stream -> remainingCommandsOf(stream).iterator();
            case Content.Unsupported(var description) ->
                throw new IllegalArgumentException(description + " has no pieces");
        };
        this.remainingCommands = Stream.concat(
                        fits ? Stream.empty() : commandsThatFill(key, first),
                        StreamSupport.stream(others.spliterator(), false))
                .iterator();
    }

    private Pieces(Key key, Content firstPiece, List<TargetCommand> remainingCommands) {
        this.key = key;
        this.firstPiece = firstPiece;
        this.remainingCommands = remainingCommands.iterator();
    }

    /// Returns whether some beginning of a value fits into the `RESTORE` that creates its key.
    public static boolean canBegin(Content content, boolean isLeaderless, int valueBytesMax) {
        Content first = firstPieceOf(withShortMemberFirst(content, valueBytesMax));
        // No command changes an element of a leaderless list.
        return fits(isLeaderless && first instanceof Content.Items ? first : emptied(first), valueBytesMax);
    }

    /// A payload is some bytes longer than its elements, so an element of a legal size may not fit.
    private static boolean fits(Content piece, int valueBytesMax) {
        return DumpWriter.writeExactly(piece).length <= valueBytesMax;
    }

    /// Moves the shortest member of a set or sorted set to the front, if the first one does not fit into a payload.
    private static Content withShortMemberFirst(Content content, int valueBytesMax) {
        if (!(content instanceof Content.Elements(var type, var entries))
                || type == KeyType.HASH
                || fits(firstPieceOf(content), valueBytesMax)) {
            return content;
        }
        Value shortest = Collections.min(entries.keySet(), Comparator.comparingInt(Value::length));
        SequencedMap<Value, Value> reordered = new LinkedHashMap<>(entries);
        reordered.putFirst(shortest, Objects.requireNonNull(entries.get(shortest)));
        return new Content.Elements(type, reordered);
    }

    /// Returns the first piece of a list or hash with an empty value in its element. Other pieces stay as they are.
    private static Content emptied(Content first) {
        return switch (first) {
            case Content.Items _ -> new Content.Items(List.of(Value.EMPTY));
            case Content.Elements(var type, var entries)
            when type == KeyType.HASH ->
                new Content.Elements(
                        type, new LinkedHashMap<>(Map.of(entries.firstEntry().getKey(), Value.EMPTY)));
            case Content.Elements _, Content.Text _, Content.ExpiringHash _, StreamContent _, Content.Unsupported _ ->
                first;
        };
    }

    /// Returns a value that contains any [#emptied] piece of `content`, or null if its type has no such piece.
    static @Nullable Content unfilled(Content content) {
        Content.Elements elements = Payloads.elementsOf(content);
        if (elements == null || elements.type() != KeyType.HASH) {
            return content instanceof Content.Items ? emptied(content) : null;
        }
        // Which field comes first depends on the namespace and its limits.
        SequencedMap<Value, Value> fields = new LinkedHashMap<>(elements.entries());
        fields.replaceAll((_, _) -> Value.EMPTY);
        return new Content.Elements(KeyType.HASH, fields);
    }

    /// Returns the commands that give an [#emptied] piece its value.
    private static Stream<TargetCommand> commandsThatFill(Key key, Content first) {
        return switch (first) {
            case Content.Items(var items) -> Stream.of(TargetCommand.forKey(key, "LSET", 0, items.getFirst()));
            case Content.Elements(var type, var entries) ->
                Stream.of(addCommand(key, type, entries.firstEntry(), null));
            case Content.Text _, Content.ExpiringHash _, StreamContent _, Content.Unsupported _ -> Stream.empty();
        };
    }

    /// Splits a leaderless collection that has more elements than `SADD`, `HSET` and `ZADD` accept, or whose fields
    /// expire. Such commands add only the elements that may be too long for a payload. `RESTORE` with `MERGE` then
    /// adds the others.
    ///
    /// Each field travels together with its expiry time. A separate `HPEXPIREAT` could reach a replica that does
    /// not have the field yet.
    static Pieces ofMerged(Key key, Content content, int valueBytesMax) {
        Content.Elements elements = Objects.requireNonNull(Payloads.elementsOf(content));
        Map<Value, Long> expiresAt = content instanceof Content.ExpiringHash hash ? hash.expiresAt() : Map.of();
        int pieceBytes = Math.min(PIECE_BYTES_MAX, valueBytesMax / 2);
        // If the first element expired during the load, the key would end, and its LoadingMark with it.
        Map.Entry<Value, Value> first = Collections.max(
                elements.entries().entrySet(),
                Comparator.comparing((Map.Entry<Value, Value> entry) -> sizeOf(entry) <= pieceBytes)
                        .thenComparing(entry -> expiresAt.getOrDefault(entry.getKey(), Long.MAX_VALUE)));
        List<TargetCommand> commands = new ArrayList<>();
        List<SequencedMap<Value, Value>> merged = new ArrayList<>();
        long bytes = pieceBytes;
        for (Map.Entry<Value, Value> entry : elements.entries().entrySet()) {
            long size = sizeOf(entry);
            if (entry.getKey().equals(first.getKey())) {
                continue;
            } else if (size > pieceBytes) {
                commands.add(addCommand(key, elements.type(), entry, expiresAt.get(entry.getKey())));
                continue;
            } else if (bytes + size > pieceBytes || merged.getLast().size() == COMMAND_ELEMENTS_MAX) {
                merged.add(new LinkedHashMap<>());
                bytes = 0;
            }
            merged.getLast().put(entry.getKey(), entry.getValue());
            bytes += size;
        }
        merged.forEach(piece -> commands.add(mergeCommand(key, 0, contentOf(elements.type(), piece, expiresAt))));
        SequencedMap<Value, Value> firstPiece = new LinkedHashMap<>(Map.of(first.getKey(), first.getValue()));
        if (elements.type() == KeyType.HASH && !fits(contentOf(KeyType.HASH, firstPiece, expiresAt), valueBytesMax)) {
            firstPiece.put(first.getKey(), Value.EMPTY);
            commands.addFirst(addCommand(key, KeyType.HASH, first, expiresAt.get(first.getKey())));
        }
        return new Pieces(key, contentOf(elements.type(), firstPiece, expiresAt), commands);
    }

    /// Splits a leaderless list. Each command names the index of its first element, so it can be retried.
    static Pieces ofLeaderlessList(Key key, List<Value> items) {
        List<TargetCommand> commands = new ArrayList<>();
        int index = 1;
        while (index < items.size()) {
            List<Object> arguments = new ArrayList<>(List.of(0, Value.EMPTY, "MERGE-ITEMS", index));
            for (long bytes = 0; bytes < PIECE_BYTES_MAX && index < items.size(); index++) {
                arguments.add(items.get(index));
                bytes += ELEMENT_OVERHEAD_BYTES + items.get(index).length();
            }
            commands.add(TargetCommand.forKey(key, "RESTORE", arguments.toArray()));
        }
        return new Pieces(key, firstPieceOf(new Content.Items(items)), commands);
    }

    private static long sizeOf(Map.Entry<Value, Value> element) {
        return ELEMENT_OVERHEAD_BYTES
                + element.getKey().length()
                + element.getValue().length();
    }

    private static Content contentOf(KeyType type, SequencedMap<Value, Value> entries, Map<Value, Long> expiresAt) {
        return expiresAt.isEmpty() ? new Content.Elements(type, entries) : Content.ExpiringHash.of(entries, expiresAt);
    }

    private static TargetCommand addCommand(
            Key key, KeyType type, Map.Entry<Value, Value> element, @Nullable Long expiresAt) {
        Value name = element.getKey();
        return switch (type) {
            case SET -> TargetCommand.forKey(key, "SADD", name);
            case SORTED_SET -> TargetCommand.forKey(key, "ZADD", formatScore(element.getValue()), name);
            case HASH, STRING, LIST ->
                expiresAt == null
                        ? TargetCommand.forKey(key, "HSET", name, element.getValue())
                        : TargetCommand.forKey(key, "HSETEX", "PXAT", expiresAt, "FIELDS", 1, name, element.getValue());
        };
    }

    /// Returns the command that adds elements or a sibling to a leaderless key, regardless of its limits.
    ///
    /// @param expiresAt the expiry time, or 0 for that of the key
    static TargetCommand mergeCommand(Key key, long expiresAt, Content content) {
        return TargetCommand.forKey(key, "RESTORE", expiresAt, DumpWriter.writeExactly(content), "MERGE");
    }

    /// Returns the value that creates the key: an empty string, the first element of a collection, or a stream with
    /// only its consumer groups.
    Content firstPiece() {
        return firstPiece;
    }

    /// Returns the commands of the next piece, which fit into one transaction. Returns an empty list after the last
    /// piece.
    List<TargetCommand> next() {
        List<TargetCommand> piece = new ArrayList<>();
        for (long bytes = 0;
                remainingCommands.hasNext() && bytes < PIECE_BYTES_MAX && piece.size() < PIECE_COMMANDS_MAX; ) {
            piece.add(remainingCommands.next());
            bytes += piece.getLast().request().weight();
        }
        return piece;
    }

    private static Content firstPieceOf(Content content) {
        return switch (content) {
            case Content.Text _, Content.Unsupported _ -> new Content.Text(Value.EMPTY);
            case Content.Items(var items) -> new Content.Items(items.subList(0, 1));
            case Content.Elements elements -> {
                Map.Entry<Value, Value> element = elements.entries().firstEntry();
                SequencedMap<Value, Value> entries = new LinkedHashMap<>();
                entries.put(element.getKey(), element.getValue());
                yield new Content.Elements(elements.type(), entries);
            }
            case Content.ExpiringHash hash -> firstPieceOf(new Content.Elements(KeyType.HASH, hash.entries()));
            // The consumer groups must be part of the RESTORE. No other command can create a pending entry for a
            // deleted message, or set the times of a consumer.
            case StreamContent stream -> {
                StreamId zero = new StreamId(0, 0);
                yield new StreamContent(List.of(), zero, zero, 0, stream.groups());
            }
        };
    }

    private Stream<TargetCommand> remainingCommandsOf(Value text, int valueBytesMax) {
        if (text.length() <= valueBytesMax) {
            // KEEPTTL preserves the expiry time, which marks the key as incomplete. See LoadingMark.
            return Stream.of(TargetCommand.forKey(key, "SET", text, "KEEPTTL"));
        }
        int pieceBytes = Math.min(PIECE_BYTES_MAX, valueBytesMax);
        return IntStream.range(0, Math.ceilDiv(text.length(), pieceBytes))
                .map(piece -> piece * pieceBytes)
                .mapToObj(offset -> TargetCommand.forKey(
                        key,
                        "SETRANGE",
                        offset,
                        Arrays.copyOfRange(text.bytes(), offset, Math.min(text.length(), offset + pieceBytes))));
    }

    private Iterator<TargetCommand> remainingCommandsOf(Content.Elements elements) {
        if (elements.type() == KeyType.SET) {
            // In tree order, a piece writes a few full pages instead of one page for each member. The first member
            // stays first, because it is in the first piece.
            List<Value> members = List.copyOf(elements.entries().keySet());
            Stream<Value> others = HashedNames.inTreeOrder(members.subList(1, members.size()));
            return addCommands(
                    "SADD", Stream.concat(Stream.of(members.getFirst()), others).iterator(), List::of);
        }
        // A hash must keep its insertion order. A sorted set arrives in order of score, which is already the order of
        // one half of its tree.
        Iterator<Map.Entry<Value, Value>> entries =
                elements.entries().entrySet().iterator();
        return elements.type() == KeyType.HASH
                ? addCommands("HSET", entries, field -> List.of(field.getKey(), field.getValue()))
                : addCommands("ZADD", entries, member -> List.of(formatScore(member.getValue()), member.getKey()));
    }

    private Stream<TargetCommand> remainingCommandsOf(Content.ExpiringHash hash) {
        Iterable<TargetCommand> fields = () -> remainingCommandsOf(new Content.Elements(KeyType.HASH, hash.entries()));
        return Stream.concat(
                StreamSupport.stream(fields.spliterator(), false),
                hash.expiresAt().entrySet().stream()
                        .map(fieldExpiry -> TargetCommand.forKey(
                                key, "HPEXPIREAT", fieldExpiry.getValue(), "FIELDS", 1, fieldExpiry.getKey())));
    }

    /// Converts a score from its stored form, the eight bytes of a double, to the text that `ZADD` accepts.
    static Value formatScore(Value bits) {
        return Value.of(new Reply.Real(Double.longBitsToDouble(new BytesReader(bits.bytes()).i64())).text());
    }

    /// Returns the commands that add all elements except the first, which [#firstPiece] already contains.
    private <T> Iterator<TargetCommand> addCommands(
            String command, Iterator<T> elements, Function<T, List<Value>> toArguments) {
        elements.next();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return elements.hasNext();
            }

            @Override
            public TargetCommand next() {
                List<Value> arguments = new ArrayList<>();
                long bytes = 0;
                for (int i = 0; i < COMMAND_ELEMENTS_MAX && bytes < PIECE_BYTES_MAX && elements.hasNext(); i++) {
                    List<Value> element = toArguments.apply(elements.next());
                    arguments.addAll(element);
                    bytes += element.getFirst().length() + element.getLast().length();
                }
                return TargetCommand.forKey(key, command, arguments.toArray());
            }
        };
    }

    private Stream<TargetCommand> remainingCommandsOf(StreamContent stream) {
        return Stream.concat(
                stream.entries().stream()
                        .map(entry -> TargetCommand.forKey(
                                key,
                                "XADD",
                                Stream.concat(Stream.of(formatStreamId(entry.id())), entry.fieldsAndValues().stream())
                                        .toArray())),
                // Set the stream's counters last, because each XADD changes them.
                Stream.of(TargetCommand.forKey(
                        key,
                        "XSETID",
                        formatStreamId(stream.lastId()),
                        "ENTRIESADDED",
                        stream.entriesAdded(),
                        "MAXDELETEDID",
                        formatStreamId(stream.deletedIdMax()))));
    }

    static String formatStreamId(StreamId id) {
        return Long.toUnsignedString(id.millis()) + "-" + Long.toUnsignedString(id.sequence());
    }
}
