package io.murmur.backup.load;

import io.murmur.bytes.BytesReader;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.collection.HashedNames;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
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
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a value that is too large for one command in pieces. The first piece is a small value for `RESTORE`. Each
/// further piece is a list of commands that add to the value.
///
/// What a command may change depends on the node's memory, on a change feed, and on the neighbours of each element.
/// This class computes none of that. If a piece is refused, it sends the [Halves] instead, down to one command with
/// one element. If the first piece is refused, it creates the key with a placeholder, and builds that piece by
/// commands.
final class Pieces {

    private static final int PIECE_BYTES_MAX = 1 << 20;
    private static final int PIECE_COMMANDS_MAX = 2_000;
    private static final int COMMAND_ELEMENTS_MAX = 500;

    /// Covers the lengths in a payload, and keeps a piece below the number of elements that `RESTORE` accepts.
    private static final long ELEMENT_OVERHEAD_BYTES = 32;

    /// A time in the year 3998, near the latest one that a hash field can have.
    private static final long FAR_FIELD_MILLIS = 64_000_000_000_000L;

    private static final List<String> SIZE_ERRORS = List.of("TOOLARGE", "ERR", "EXECABORT");
    private static final Reply PAYLOAD_TOO_LARGE = Reply.error("the payload is too large for an argument");

    private final Key key;
    private final Content content;
    private final TargetNamespace namespace;
    private final int valueBytesMax;
    private final int pieceBytes;

    /// @param valueBytesMax the largest command argument that the cluster accepts, in bytes
    Pieces(Key key, Content content, TargetNamespace namespace, int valueBytesMax) {
        this.key = key;
        this.content = content;
        this.namespace = namespace;
        this.valueBytesMax = valueBytesMax;
        this.pieceBytes = Math.min(PIECE_BYTES_MAX, valueBytesMax / 2);
    }

    /// Returns whether smaller commands may succeed after this reply. A node reports some size limits as `ERR`, or
    /// as `EXECABORT` in a transaction. If the error had another cause, the smallest command fails with it again.
    static boolean mayBeTooLarge(Reply reply) {
        return reply instanceof Reply.Failure failure && SIZE_ERRORS.contains(failure.code());
    }

    /// Writes the value, and returns `OK` or the error that has ended the attempt.
    Reply writeTo(PieceTarget target) throws CommandFailed, InterruptedException {
        Content first = firstPiece();
        // A payload is some bytes longer than its elements, so an element of a legal size may not fit.
        Reply reply = DumpWriter.writeExactly(first).length <= valueBytesMax ? target.create(first) : PAYLOAD_TOO_LARGE;
        boolean needsPlaceholder = mayBeTooLarge(reply) && !(first instanceof Content.Text);
        if (needsPlaceholder) {
            reply = target.create(placeholderFor(first));
            reply = reply instanceof Reply.Failure ? reply : send(commandsThatBuild(first), target);
        }
        return reply instanceof Reply.Failure ? reply : send(commandsAfter(first, needsPlaceholder), target);
    }

    private Reply send(Stream<TargetCommand> commands, PieceTarget target) throws CommandFailed, InterruptedException {
        int commandsMax = namespace.isRaft() ? PIECE_COMMANDS_MAX : 1;
        return send(
                commands.gather(groups(commandsMax, command -> command.request().weight()))
                        .iterator(),
                target);
    }

    private static Reply send(Iterator<List<TargetCommand>> pieces, PieceTarget target)
            throws CommandFailed, InterruptedException {
        Reply reply = Replies.OK;
        while (pieces.hasNext() && !(reply instanceof Reply.Failure)) {
            List<TargetCommand> piece = pieces.next();
            reply = target.execute(piece);
            List<List<TargetCommand>> halves = mayBeTooLarge(reply) ? Halves.of(piece) : List.of();
            if (!halves.isEmpty()) {
                reply = send(halves.iterator(), target);
            } else if (!(reply instanceof Reply.Failure)) {
                reply = Resp.elements(reply).stream()
                        .filter(Reply.Failure.class::isInstance)
                        .findFirst()
                        .orElse(Replies.OK);
            }
        }
        return reply;
    }

    /// Collects consecutive items up to the size of a piece. A larger item forms a group by itself.
    private <T> Gatherer<T, ?, List<T>> groups(int itemsMax, ToLongFunction<T> sizeOf) {
        final class Group {
            private List<T> items = new ArrayList<>();
            private long bytes;

            boolean add(T item, Gatherer.Downstream<? super List<T>> out) {
                long size = sizeOf.applyAsLong(item);
                if (items.size() == itemsMax || bytes + size > pieceBytes) {
                    end(out);
                }
                bytes += size;
                return items.add(item);
            }

            void end(Gatherer.Downstream<? super List<T>> out) {
                boolean _ = !items.isEmpty() && out.push(items);
                items = new ArrayList<>();
                bytes = 0;
            }
        }
        return Gatherer.<T, Group, List<T>>ofSequential(Group::new, Group::add, Group::end);
    }

    /// Returns whether `RESTORE` with `MERGE` adds the elements. That is needed if a leaderless collection has more
    /// elements than `SADD`, `HSET` and `ZADD` accept. It is also needed for fields that expire, because a separate
    /// `HPEXPIREAT` could reach a replica that does not have the field yet.
    private boolean isMerged() {
        return namespace.isLeaderless()
                && (content instanceof Content.ExpiringHash
                        || (content instanceof Content.Elements(_, var entries)
                                && entries.size() > TargetNamespace.LEADERLESS_ELEMENTS_MAX));
    }

    /// Returns the value that creates the key: an empty string, one element of a collection, or a stream with only
    /// its consumer groups.
    private Content firstPiece() {
        return switch (content) {
            case Content.Text _, Content.Unsupported _ -> new Content.Text(Value.EMPTY);
            case Content.Items(var items) -> new Content.Items(items.subList(0, 1));
            case StreamContent stream -> StreamPieces.firstPieceOf(stream);
            case Content.Elements _, Content.ExpiringHash _ -> {
                SequencedMap<Value, Value> entries = elementsOf(content).entries();
                // If the first element expired during the load, the key would end, and its LoadingMark with it.
                yield contentOf(List.of(
                        isMerged()
                                ? Collections.max(
                                        entries.entrySet(),
                                        Comparator.comparing(
                                                entry -> expiryTimes().getOrDefault(entry.getKey(), Long.MAX_VALUE)))
                                : entries.firstEntry()));
            }
        };
    }

    /// Returns the smallest value that has the type of `value`.
    private static Content placeholderFor(Content value) {
        if (value instanceof StreamContent) {
            return StreamPieces.EMPTY;
        } else if (value instanceof Content.Items) {
            return new Content.Items(List.of(LoadingMark.PLACEHOLDER));
        }
        KeyType type = elementsOf(value).type();
        Value score = Value.ofOwned(new byte[Double.BYTES]);
        return new Content.Elements(
                type,
                new LinkedHashMap<>(Map.of(LoadingMark.PLACEHOLDER, type == KeyType.SORTED_SET ? score : Value.EMPTY)));
    }

    /// Returns a value that contains all that a key can hold while it has placeholders, or null for a string.
    static @Nullable Content withPlaceholders(Content value) {
        return switch (value) {
            case Content.Text _, Content.Unsupported _ -> null;
            case Content.Items(var items) -> new Content.Items(List.of(LoadingMark.PLACEHOLDER, items.getFirst()));
            case StreamContent stream -> StreamPieces.placeholdersOf(stream);
            case Content.Elements _, Content.ExpiringHash _ -> {
                var entries = new LinkedHashMap<>(elementsOf(value).entries());
                entries.putAll(elementsOf(placeholderFor(value)).entries());
                yield new Content.Elements(elementsOf(value).type(), entries);
            }
        };
    }

    /// Returns the commands that turn a placeholder into the first piece.
    private Stream<TargetCommand> commandsThatBuild(Content first) {
        if (first instanceof StreamContent stream) {
            return new StreamPieces(key, stream).groupCommands();
        } else if (first instanceof Content.Items(var items)) {
            return Stream.of(
                    namespace.isLeaderless() ? mergeItems(1, items) : addCommand("RPUSH", items, List::of),
                    TargetCommand.forKey(key, "LREM", 1, LoadingMark.PLACEHOLDER));
        }
        String removal = switch (elementsOf(first).type()) {
            case SET -> "SREM";
            case SORTED_SET -> "ZREM";
            case HASH, STRING, LIST -> "HDEL";
        };
        return Stream.of(
                addElements(List.of(elementsOf(first).entries().firstEntry())),
                TargetCommand.forKey(key, removal, LoadingMark.PLACEHOLDER));
    }

    private Stream<TargetCommand> commandsAfter(Content first, boolean hadPlaceholder) {
        return switch (content) {
            case Content.Text(var text) -> commandsOf(text);
            case Content.Items(var items) -> commandsOf(items.subList(1, items.size()), hadPlaceholder ? 2 : 1);
            case StreamContent stream -> new StreamPieces(key, stream).entryCommands();
            case Content.Elements _, Content.ExpiringHash _ ->
                commandsWithout(elementsOf(first).entries().firstEntry().getKey());
            case Content.Unsupported(var description) ->
                throw new IllegalArgumentException(description + " has no pieces");
        };
    }

    private Stream<TargetCommand> commandsOf(Value text) {
        if (!namespace.isRaft() && text.length() <= valueBytesMax) {
            // KEEPTTL preserves the expiry time, which marks the key as incomplete. See LoadingMark.
            return Stream.of(TargetCommand.forKey(key, "SET", text, "KEEPTTL"));
        }
        return IntStream.range(0, Math.ceilDiv(text.length(), pieceBytes))
                .map(piece -> piece * pieceBytes)
                .mapToObj(offset -> TargetCommand.forKey(
                        key,
                        "SETRANGE",
                        offset,
                        Arrays.copyOfRange(text.bytes(), offset, Math.min(text.length(), offset + pieceBytes))));
    }

    /// @param firstIndex the first unused index of a leaderless list
    private Stream<TargetCommand> commandsOf(List<Value> items, int firstIndex) {
        AtomicInteger index = new AtomicInteger(firstIndex);
        // Each command rewrites a whole leaderless list, so it gets as many items as possible.
        int itemsMax = namespace.isLeaderless() ? Integer.MAX_VALUE : COMMAND_ELEMENTS_MAX;
        return items.stream()
                .gather(groups(itemsMax, item -> ELEMENT_OVERHEAD_BYTES + item.length()))
                .map(group -> namespace.isLeaderless()
                        ? mergeItems(index.getAndAdd(group.size()), group)
                        : addCommand("RPUSH", group, List::of));
    }

    /// Returns a command that continues a leaderless list. It names the index of its first item, so it can be
    /// retried.
    private TargetCommand mergeItems(int index, List<Value> items) {
        return TargetCommand.forKey(
                key,
                "RESTORE",
                Stream.concat(Stream.of(0, Value.EMPTY, "MERGE-ITEMS", index), items.stream())
                        .toArray());
    }

    /// Returns the commands that add all elements except one, which is in the first piece.
    private Stream<TargetCommand> commandsWithout(Value firstName) {
        Content.Elements elements = elementsOf(content);
        // In tree order, a piece of a set writes a few full pages instead of one page for each member. A hash must keep
        // its insertion order. A sorted set arrives in order of score, which is the order of one half of its tree.
        Stream<Map.Entry<Value, Value>> entries = elements.type() == KeyType.SET
                ? HashedNames.inTreeOrder(List.copyOf(elements.entries().keySet()))
                        .map(member -> Map.entry(member, Value.EMPTY))
                : elements.entries().entrySet().stream();
        Stream<List<Map.Entry<Value, Value>>> groups = entries.filter(
                        entry -> !entry.getKey().equals(firstName))
                .gather(groups(COMMAND_ELEMENTS_MAX, Pieces::sizeOf));
        if (isMerged()) {
            // An element that is larger than a piece may be too long for a payload.
            return groups.map(group -> sizeOf(group.getFirst()) > pieceBytes
                    ? addElements(group)
                    : mergeCommand(key, 0, contentOf(group)));
        }
        return Stream.concat(
                groups.map(this::addElements),
                expiryTimes().entrySet().stream()
                        .map(field -> TargetCommand.forKey(
                                key, "HPEXPIREAT", field.getValue(), "FIELDS", 1, field.getKey())));
    }

    /// Returns the expiry time with which a field is added, or null for none.
    ///
    /// Unless the hash is merged, its fields get their times last, so that the key cannot end during the load. A
    /// large field has a far time until then. It is then stored as a client's `HSETEX` has stored it, apart from
    /// its neighbours, and the next field need not rewrite it.
    private @Nullable Long initialExpiryOf(Map.Entry<Value, Value> field) {
        Long expiresAt = expiryTimes().get(field.getKey());
        if (expiresAt == null || isMerged()) {
            return expiresAt;
        }
        return sizeOf(field) > pieceBytes ? FAR_FIELD_MILLIS : null;
    }

    /// @param group a single element if it has an [initial expiry time][#initialExpiryOf]
    private TargetCommand addElements(List<Map.Entry<Value, Value>> group) {
        Map.Entry<Value, Value> first = group.getFirst();
        Long expiresAt = initialExpiryOf(first);
        if (expiresAt != null) {
            return TargetCommand.forKey(
                    key, "HSETEX", "PXAT", expiresAt, "FIELDS", 1, first.getKey(), first.getValue());
        }
        return switch (elementsOf(content).type()) {
            case SET -> addCommand("SADD", group, member -> List.of(member.getKey()));
            case SORTED_SET ->
                addCommand("ZADD", group, member -> List.of(formatScore(member.getValue()), member.getKey()));
            case HASH, STRING, LIST -> addCommand("HSET", group, field -> List.of(field.getKey(), field.getValue()));
        };
    }

    private <T> TargetCommand addCommand(String name, List<T> elements, Function<T, List<Value>> toArguments) {
        return TargetCommand.forKey(
                key,
                name,
                elements.stream().map(toArguments).flatMap(List::stream).toArray());
    }

    /// Returns the command that adds elements or a sibling to a leaderless key, regardless of its limits.
    ///
    /// @param expiresAt the expiry time, or 0 for that of the key
    static TargetCommand mergeCommand(Key key, long expiresAt, Content content) {
        return TargetCommand.forKey(key, "RESTORE", expiresAt, DumpWriter.writeExactly(content), "MERGE");
    }

    /// Returns some elements of the value as a collection.
    private Content contentOf(List<Map.Entry<Value, Value>> group) {
        SequencedMap<Value, Value> entries = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        for (Map.Entry<Value, Value> entry : group) {
            entries.put(entry.getKey(), entry.getValue());
            expiresAt.compute(entry.getKey(), (_, _) -> initialExpiryOf(entry));
        }
        return expiresAt.isEmpty()
                ? new Content.Elements(elementsOf(content).type(), entries)
                : new Content.ExpiringHash(entries, expiresAt);
    }

    private Map<Value, Long> expiryTimes() {
        return content instanceof Content.ExpiringHash hash ? hash.expiresAt() : Map.of();
    }

    private static Content.Elements elementsOf(Content collection) {
        return Objects.requireNonNull(Payloads.elementsOf(collection));
    }

    private static long sizeOf(Map.Entry<Value, Value> element) {
        return ELEMENT_OVERHEAD_BYTES
                + element.getKey().length()
                + element.getValue().length();
    }

    /// Converts a score from its stored form, the eight bytes of a double, to the text that `ZADD` accepts.
    static Value formatScore(Value bits) {
        return Value.of(new Reply.Real(Double.longBitsToDouble(new BytesReader(bits.bytes()).i64())).text());
    }
}
