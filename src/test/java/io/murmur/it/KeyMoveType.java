package io.murmur.it;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The data types of the move drills. Each one stores a growing series of numbers, of which the oldest are removed
/// again. So the replies to its reads follow from the list of its current numbers.
///
/// Commands are given without their key, which follows the first word.
enum KeyMoveType {
    STRING,
    TEXT,
    COUNTER,
    BITMAP,
    HYPERLOGLOG,
    /// The odd fields have an expiry time.
    HASH,
    SET,
    SORTED_SET,
    LIST,
    STREAM;

    static final long EXPIRY = 4_000_000_000_000L;

    /// The types that every protocol has.
    static final List<KeyMoveType> COMMON =
            Stream.of(values()).filter(type -> type != STREAM).toList();

    /// The types that have a row for each element, or several pages, when they are large.
    static final List<KeyMoveType> COLLECTIONS = List.of(HASH, SET, SORTED_SET, LIST);

    /// A read, and the lines of its right reply.
    ///
    /// @param unorderedLines the lines per element if the order of the elements is not defined, or else 0
    record Read(String command, String expected, int unorderedLines) {

        Read(String command, Object expected) {
            this(command, expected.toString(), 0);
        }

        boolean accepts(String reply) {
            return unorderedLines == 0 ? reply.equals(expected) : sorted(reply).equals(sorted(expected));
        }

        private List<String> sorted(String text) {
            List<String> lines = text.lines().toList();
            List<String> elements = new ArrayList<>();
            for (int first = 0; first < lines.size(); first += unorderedLines) {
                elements.add(String.join(" ", lines.subList(first, Math.min(lines.size(), first + unorderedLines))));
            }
            Collections.sort(elements);
            return elements;
        }
    }

    /// Returns the command that creates a collection with these numbers, which must be negative.
    String fill(List<Integer> numbers) {
        return switch (this) {
            case HASH -> "HSET " + join(numbers, " ", number -> number + " v" + number);
            case SET -> "SADD " + join(numbers, " ", Integer::toString);
            case SORTED_SET -> "ZADD " + join(numbers, " ", number -> scoreOf(number) + " " + number);
            case LIST -> "RPUSH " + join(numbers, " ", Integer::toString);
            default -> throw new IllegalStateException(this + " is not a collection");
        };
    }

    String add(int number) {
        return switch (this) {
            case STRING -> "SET v" + number + " KEEPTTL";
            case TEXT -> "APPEND " + number + ",";
            case COUNTER -> "INCRBY " + number;
            case BITMAP -> "SETBIT " + number + " 1";
            case HYPERLOGLOG -> "PFADD " + number;
            case HASH ->
                expires(number)
                        ? "HSETEX PXAT " + (EXPIRY + number) + " FIELDS 1 " + number + " v" + number
                        : "HSET " + number + " v" + number;
            case SET, SORTED_SET, LIST -> fill(List.of(number));
            case STREAM -> "XADD " + number + "-1 field v" + number;
        };
    }

    boolean canRemove() {
        return this != STRING && this != TEXT && this != HYPERLOGLOG;
    }

    String remove(int number) {
        return switch (this) {
            case COUNTER -> "DECRBY " + number;
            case BITMAP -> "SETBIT " + number + " 0";
            case HASH -> "HDEL " + number;
            case SET -> "SREM " + number;
            case SORTED_SET -> "ZREM " + number;
            case LIST -> "LREM 1 " + number;
            case STREAM -> "XDEL " + number + "-1";
            case STRING, TEXT, HYPERLOGLOG -> throw new IllegalStateException(this + " cannot remove");
        };
    }

    /// @param numbers the current numbers in ascending order; not empty
    List<Read> reads(List<Integer> numbers) {
        return switch (this) {
            case STRING -> List.of(new Read("GET", "v" + numbers.getLast()));
            case TEXT -> List.of(new Read("GET", join(numbers, "", number -> number + ",")));
            case COUNTER ->
                List.of(new Read(
                        "GET", numbers.stream().mapToInt(Integer::intValue).sum()));
            case BITMAP -> List.of(new Read("BITCOUNT", numbers.size()), new Read("BITPOS 1", numbers.getFirst()));
            // The estimate is exact for the few numbers that the drills use.
            case HYPERLOGLOG -> List.of(new Read("PFCOUNT", numbers.size()));
            case HASH ->
                List.of(
                        new Read("HGETALL", join(numbers, "\n", number -> number + "\nv" + number), 2),
                        new Read(
                                "HPEXPIRETIME FIELDS " + numbers.size() + " " + join(numbers, " ", Integer::toString),
                                join(numbers, "\n", number -> Long.toString(expires(number) ? EXPIRY + number : -1))));
            case SET -> List.of(new Read("SMEMBERS", join(numbers, "\n", Integer::toString), 1));
            case SORTED_SET ->
                List.of(new Read(
                        "ZRANGE 0 -1 WITHSCORES", join(numbers, "\n", number -> number + "\n" + scoreOf(number))));
            case LIST -> List.of(new Read("LRANGE 0 -1", join(numbers, "\n", Integer::toString)));
            case STREAM ->
                List.of(new Read("XRANGE - +", join(numbers, "\n", number -> number + "-1\nfield\nv" + number)));
        };
    }

    /// Returns `count` negative numbers in ascending order.
    static List<Integer> filling(int count) {
        return IntStream.range(-count, 0).boxed().toList();
    }

    static List<String> withKey(String command, String key) {
        List<String> words = new ArrayList<>(KeyMoveCluster.words(command));
        words.add(1, key);
        return words;
    }

    private static boolean expires(int number) {
        return number % 2 == 1;
    }

    private static double scoreOf(int number) {
        return number + 0.5;
    }

    private static String join(List<Integer> numbers, String separator, IntFunction<String> textOf) {
        return numbers.stream().map(textOf::apply).collect(Collectors.joining(separator));
    }
}
