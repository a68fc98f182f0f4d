package io.murmur.backup.load;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.redis.Words;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares a value with the value in the cluster page by page, so that a large value need not be fetched in one
/// reply.
public record LargeValues(TargetSession session) {

    private static final int PAGE_BYTES = 1 << 20;
    private static final int PAGE_ELEMENTS = 500;

    /// A length check for a value.
    ///
    /// @param query the command that returns the number of elements or bytes
    /// @param expected the reply to `query` if the cluster has the complete value
    record Length(TargetCommand query, int expected) {}

    static Length lengthOf(Key key, Content content) {
        return switch (Payloads.withoutExpired(content)) {
            case Content.Text(var text) -> new Length(TargetCommand.on(key, "STRLEN"), text.length());
            case Content.Items(var items) -> new Length(TargetCommand.on(key, "LLEN"), items.size());
            case Content.ExpiringHash(var held, _) -> new Length(TargetCommand.on(key, "HLEN"), held.size());
            case StreamContent stream ->
                new Length(TargetCommand.on(key, "XLEN"), stream.entries().size());
            case Content.Elements(var type, var held) -> {
                String command = switch (type) {
                    case HASH, STRING -> "HLEN";
                    case SET -> "SCARD";
                    case SORTED_SET -> "ZCARD";
                };
                yield new Length(TargetCommand.on(key, command), held.size());
            }
            case Content.Unsupported(var what) -> throw new IllegalArgumentException(what + " has no length");
        };
    }

    /// Returns the number of elements or bytes by which the cluster's value is shorter than `content`. Returns an
    /// empty result if the cluster's value has another type.
    public OptionalLong missingLength(Key key, Content content) throws CommandFailed, InterruptedException {
        Length length = lengthOf(key, content);
        return session.send(length.query()) instanceof Reply.Int(var found)
                ? OptionalLong.of(length.expected() - found)
                : OptionalLong.empty();
    }

    /// Returns whether every element or byte of the cluster's value is also in `content`, at the same position.
    boolean holdsOnlyPartsOf(Key key, Content content) throws CommandFailed, InterruptedException {
        long shared = switch (content) {
            case Content.Text(var text) -> matchingBytes(key, text.bytes());
            case Content.Items(var items) ->
                shared(
                        items,
                        Value::length,
                        (offset, page) -> TargetCommand.on(key, "LRANGE", offset, offset + page.size() - 1),
                        LargeValues::isValue);
            case Content.ExpiringHash(var held, _) -> matchingElements(key, KeyType.HASH, held);
            case Content.Elements(var type, var held) -> matchingElements(key, type, held);
            case StreamContent stream ->
                shared(
                        stream.entries(),
                        entry -> entry.words().stream().mapToInt(Value::length).sum(),
                        (_, page) -> TargetCommand.on(
                                key, "XRANGE", Pieces.textOf(page.getFirst().id()), "+", "COUNT", page.size()),
                        LargeValues::isEntry);
            case Content.Unsupported _ -> 0;
        };
        // The cluster's value has nothing extra if it is no longer than the matching portion. Read the length last,
        // because hash fields can expire during the comparison.
        return session.send(lengthOf(key, content).query()) instanceof Reply.Int(var length) && length <= shared;
    }

    /// Returns whether the cluster's value equals `content`. The caller must already know that their lengths are
    /// equal. For the consumer groups of a stream, only their number is compared.
    boolean isEqual(Key key, Content content) throws CommandFailed, InterruptedException {
        if (!holdsOnlyPartsOf(key, content)) {
            return false;
        } else if (content instanceof StreamContent stream) {
            Reply found = session.send(key.database(), "XINFO", "STREAM", key.name());
            return Words.number(Words.field(found, "entries-added"), -1) == stream.entriesAdded()
                    && Words.number(Words.field(found, "groups"), -1)
                            == stream.groups().size();
        }
        // For a hash with expiring fields, each field's expiry time must match too. -1 means that the field never
        // expires.
        return !(Payloads.withoutExpired(content) instanceof Content.ExpiringHash(var held, var times))
                || held.size()
                        == shared(
                                List.copyOf(held.keySet()),
                                Value::length,
                                (_, page) -> TargetCommand.on(
                                        key,
                                        "HPEXPIRETIME",
                                        Stream.concat(Stream.of("FIELDS", page.size()), page.stream())
                                                .toArray()),
                                (field, found) -> Words.number(found, 0) == times.getOrDefault(field, -1L));
    }

    /// Compares a string page by page, and returns the total length of the leading pages that match.
    private long matchingBytes(Key key, byte[] text) throws CommandFailed, InterruptedException {
        int offset = 0;
        while (offset < text.length
                && session.send(TargetCommand.on(key, "GETRANGE", offset, offset + PAGE_BYTES - 1))
                        instanceof Reply.Bulk page) {
            int length = page.bytes().length;
            if (length == 0
                    || !Arrays.equals(page.bytes(), 0, length, text, offset, Math.min(text.length, offset + length))) {
                break;
            }
            offset += length;
        }
        return offset;
    }

    private long matchingElements(Key key, KeyType type, Map<Value, Value> held)
            throws CommandFailed, InterruptedException {
        String command = switch (type) {
            case HASH, STRING -> "HMGET";
            case SET -> "SMISMEMBER";
            case SORTED_SET -> "ZMSCORE";
        };
        return shared(
                List.copyOf(held.entrySet()),
                element -> element.getKey().length() + element.getValue().length(),
                (_, page) -> TargetCommand.on(
                        key, command, page.stream().map(Map.Entry::getKey).toArray()),
                (element, found) -> switch (type) {
                    case HASH, STRING -> isValue(element.getValue(), found);
                    case SET -> Words.number(found, 0) == 1;
                    case SORTED_SET -> isValue(Pieces.scoreOf(element.getValue()), found);
                });
    }

    /// Returns how many of the elements the cluster's value contains.
    ///
    /// @param query builds the command for a page from the page's offset and elements. The command must return one
    ///     reply for each element.
    private <T> long shared(
            List<T> elements,
            ToIntFunction<T> bytesOf,
            BiFunction<Integer, List<T>, TargetCommand> query,
            BiPredicate<T, Reply> matches)
            throws CommandFailed, InterruptedException {
        long shared = 0;
        int end = 0;
        while (end < elements.size()) {
            int offset = end;
            // Extend the page until it reaches the limit on elements or on bytes.
            for (long bytes = 0; end < elements.size() && end - offset < PAGE_ELEMENTS && bytes < PAGE_BYTES; end++) {
                bytes += bytesOf.applyAsInt(elements.get(end));
            }
            List<T> page = elements.subList(offset, end);
            List<Reply> found = Words.elements(session.send(query.apply(offset, page)));
            shared += IntStream.range(0, found.size())
                    .filter(i -> matches.test(page.get(i), found.get(i)))
                    .count();
        }
        return shared;
    }

    private static boolean isValue(Value value, Reply found) {
        return found.equals(Reply.bulk(value.bytes()));
    }

    private static boolean isEntry(StreamContent.Entry entry, Reply found) {
        List<Reply> words = entry.words().stream()
                .<Reply>map(word -> Reply.bulk(word.bytes()))
                .toList();
        return found.equals(Reply.array(Reply.bulk(Pieces.textOf(entry.id())), new Reply.Array(words)));
    }
}
