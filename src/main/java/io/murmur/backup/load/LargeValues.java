package io.murmur.backup.load;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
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
    record LengthCheck(TargetCommand query, int expected) {}

    LengthCheck lengthCheckFor(Key key, Content content) {
        return switch (Payloads.withoutExpired(content, session.nowMillis())) {
            case Content.Text(var text) -> new LengthCheck(TargetCommand.forKey(key, "STRLEN"), text.length());
            case Content.Items(var items) -> new LengthCheck(TargetCommand.forKey(key, "LLEN"), items.size());
            case Content.ExpiringHash(var valuesByName, _) ->
                new LengthCheck(TargetCommand.forKey(key, "HLEN"), valuesByName.size());
            case StreamContent stream ->
                new LengthCheck(
                        TargetCommand.forKey(key, "XLEN"), stream.entries().size());
            case Content.Elements(var type, var valuesByName) -> {
                String command = switch (type) {
                    case HASH, STRING, LIST -> "HLEN";
                    case SET -> "SCARD";
                    case SORTED_SET -> "ZCARD";
                };
                yield new LengthCheck(TargetCommand.forKey(key, command), valuesByName.size());
            }
            case Content.Unsupported(var description) ->
                throw new IllegalArgumentException(description + " has no length");
        };
    }

    /// Returns the number of elements or bytes by which the cluster's value is shorter than `content`. Returns an
    /// empty result if the cluster's value has another type.
    public OptionalLong missingLength(Key key, Content content) throws CommandFailed, InterruptedException {
        LengthCheck length = lengthCheckFor(key, content);
        return session.send(length.query()) instanceof Reply.Int(var stored)
                ? OptionalLong.of(length.expected() - stored)
                : OptionalLong.empty();
    }

    /// Returns whether every element or byte of the cluster's value is also in `content`, at the same position.
    boolean holdsOnlyPartsOf(Key key, Content content) throws CommandFailed, InterruptedException {
        long matchCount = switch (content) {
            case Content.Text(var text) -> countMatchingBytes(key, text.bytes());
            case Content.Items(var items) ->
                matchCount(
                        items,
                        Value::length,
                        (offset, page) -> TargetCommand.forKey(key, "LRANGE", offset, offset + page.size() - 1),
                        LargeValues::equalsValue);
            case Content.ExpiringHash(var valuesByName, _) ->
                countMatchingElements(key, KeyType.HASH, valuesByName);
            case Content.Elements(var type, var valuesByName) -> countMatchingElements(key, type, valuesByName);
            case StreamContent stream ->
                matchCount(
                        stream.entries(),
                        entry -> entry.fieldsAndValues().stream()
                                .mapToInt(Value::length)
                                .sum(),
                        (_, page) -> TargetCommand.forKey(
                                key,
                                "XRANGE",
                                StreamPieces.format(page.getFirst().id()),
                                "+",
                                "COUNT",
                                page.size()),
                        LargeValues::equalsEntry);
            case Content.Unsupported _ -> 0;
        };
        // The cluster's value has nothing extra if it is no longer than the matching portion. Read the length last,
        // because hash fields can expire during the comparison.
        return session.send(lengthCheckFor(key, content).query()) instanceof Reply.Int(var length)
                && length <= matchCount;
    }

    /// Returns whether the cluster's value equals `content`. The caller must already know that their lengths are
    /// equal. For the consumer groups of a stream, only their number is compared.
    boolean isEqual(Key key, Content content) throws CommandFailed, InterruptedException {
        if (!holdsOnlyPartsOf(key, content)) {
            return false;
        } else if (content instanceof StreamContent stream) {
            Reply stored = session.send(key.database(), "XINFO", "STREAM", key.name());
            if (Pieces.mayBeTooLarge(stored)) {
                // That reply includes the first and the last entry, and no other command has the stream's counters.
                Reply groups = session.send(key.database(), "XINFO", "GROUPS", key.name());
                return Resp.elements(groups).size() == stream.groups().size();
            }
            return Resp.number(Resp.field(stored, "entries-added"), -1) == stream.entriesAdded()
                    && Resp.number(Resp.field(stored, "groups"), -1)
                            == stream.groups().size();
        }
        // For a hash with expiring fields, each field's expiry time must match too. -1 means that the field never
        // expires.
        return !(Payloads.withoutExpired(content, session.nowMillis())
                        instanceof Content.ExpiringHash(var valuesByName, var expiryTimes))
                || valuesByName.size()
                        == matchCount(
                                List.copyOf(valuesByName.keySet()),
                                Value::length,
                                (_, page) -> TargetCommand.forKey(
                                        key,
                                        "HPEXPIRETIME",
                                        Stream.concat(Stream.of("FIELDS", page.size()), page.stream())
                                                .toArray()),
                                (field, stored) -> Resp.number(stored, 0) == expiryTimes.getOrDefault(field, -1L));
    }

    /// Compares a string page by page, and returns the total length of the leading pages that match.
    private long countMatchingBytes(Key key, byte[] text) throws CommandFailed, InterruptedException {
        int offset = 0;
        int pageBytes = PAGE_BYTES;
        while (offset < text.length) {
            Reply reply = session.send(TargetCommand.forKey(key, "GETRANGE", offset, offset + pageBytes - 1));
            if (Pieces.mayBeTooLarge(reply) && pageBytes > 1) {
                pageBytes /= 2;
                continue;
            }
            if (!(reply instanceof Reply.Bulk page)) {
                break;
            }
            int length = page.bytes().length;
            if (length == 0
                    || !Arrays.equals(page.bytes(), 0, length, text, offset, Math.min(text.length, offset + length))) {
                break;
            }
            offset += length;
        }
        return offset;
    }

    private long countMatchingElements(Key key, KeyType type, Map<Value, Value> valuesByName)
            throws CommandFailed, InterruptedException {
        String command = switch (type) {
            case HASH, STRING, LIST -> "HMGET";
            case SET -> "SMISMEMBER";
            case SORTED_SET -> "ZMSCORE";
        };
        return matchCount(
                List.copyOf(valuesByName.entrySet()),
                element -> element.getKey().length() + element.getValue().length(),
                (_, page) -> TargetCommand.forKey(
                        key, command, page.stream().map(Map.Entry::getKey).toArray()),
                (element, stored) -> switch (type) {
                    case HASH, STRING, LIST -> equalsValue(element.getValue(), stored);
                    case SET -> Resp.number(stored, 0) == 1;
                    case SORTED_SET -> equalsValue(Pieces.formatScore(element.getValue()), stored);
                });
    }

    /// Returns how many of the elements the cluster's value contains.
    ///
    /// @param query builds the command for a page from the page's offset and elements. The command must return one
    ///     reply for each element.
    private <T> long matchCount(
            List<T> elements,
            ToIntFunction<T> sizeOf,
            BiFunction<Integer, List<T>, TargetCommand> query,
            BiPredicate<T, Reply> matches)
            throws CommandFailed, InterruptedException {
        long matchCount = 0;
        int end = 0;
        while (end < elements.size()) {
            int offset = end;
            // Extend the page until it reaches the limit on elements or on bytes.
            for (long bytes = 0; end < elements.size() && end - offset < PAGE_ELEMENTS && bytes < PAGE_BYTES; end++) {
                bytes += sizeOf.applyAsInt(elements.get(end));
            }
            Reply reply = session.send(query.apply(offset, elements.subList(offset, end)));
            while (Pieces.mayBeTooLarge(reply) && end - offset > 1) {
                end = offset + (end - offset) / 2;
                reply = session.send(query.apply(offset, elements.subList(offset, end)));
            }
            List<T> page = elements.subList(offset, end);
            List<Reply> stored = Resp.elements(reply);
            matchCount += IntStream.range(0, stored.size())
                    .filter(i -> matches.test(page.get(i), stored.get(i)))
                    .count();
        }
        return matchCount;
    }

    private static boolean equalsValue(Value value, Reply stored) {
        return stored.equals(Reply.bulk(value.bytes()));
    }

    private static boolean equalsEntry(StreamContent.Entry entry, Reply stored) {
        List<Reply> words = entry.fieldsAndValues().stream()
                .<Reply>map(word -> Reply.bulk(word.bytes()))
                .toList();
        return stored.equals(Reply.array(Reply.bulk(StreamPieces.format(entry.id())), new Reply.Array(words)));
    }
}
