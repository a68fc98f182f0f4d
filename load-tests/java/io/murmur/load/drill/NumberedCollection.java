package io.murmur.load.drill;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A hash, set or sorted set whose elements are derived from numbers. The number is also the value or the score.
public record NumberedCollection(DataType type, String key) {

    /// The first elements are added one at a time, so that they fill the head of a leaderless collection. A larger
    /// command would leave the head empty, and make all later writes cheaper.
    public static final int ADDED_SINGLY = 100;

    /// The number of elements in a bulk command.
    public static final int BATCH = 500;

    /// A type and its commands.
    public enum DataType {
        SET("SADD", "SREM", "SCARD", "SSCAN"),
        HASH("HSET", "HDEL", "HLEN", "HSCAN"),
        ZSET("ZADD", "ZREM", "ZCARD", "ZSCAN");

        private final String add;
        private final String remove;
        private final String count;
        private final String scan;

        DataType(String add, String remove, String count, String scan) {
            this.add = add;
            this.remove = remove;
            this.count = count;
            this.scan = scan;
        }
    }

    /// Returns the name of an element. Consecutive numbers are far apart in the order of names.
    public static String name(int number) {
        return HexFormat.of().toHexDigits((short) (number * 40_503)) + ":" + number;
    }

    /// Returns the command that adds the elements from `from` up to, but not including, `until`.
    public String[] add(int from, int until) {
        return command(type.add, IntStream.range(from, until).boxed().flatMap(number -> switch (type) {
            case SET -> Stream.of(name(number));
            case HASH -> Stream.of(name(number), number.toString());
            case ZSET -> Stream.of(number.toString(), name(number));
        }));
    }

    public String[] remove(int from, int until) {
        return command(type.remove, IntStream.range(from, until).mapToObj(NumberedCollection::name));
    }

    public String[] count() {
        return command(type.count, Stream.empty());
    }

    private String[] command(String verb, Stream<String> arguments) {
        return Stream.concat(Stream.of(verb, key), arguments).toArray(String[]::new);
    }

    /// Scans the collection, which must not change meanwhile, and returns the numbers of its elements.
    ///
    /// @throws IOException also if an element has a wrong value, or if the collection reports another size
    public BitSet read(Caller caller) throws IOException {
        BitSet numbers = new BitSet();
        int width = type == DataType.SET ? 1 : 2;
        String cursor = "0";
        do {
            List<String> words = String.valueOf(caller.call(type.scan, key, cursor, "COUNT", "1000"))
                    .lines()
                    .toList();
            cursor = words.getFirst();
            for (int index = 1; index < words.size(); index += width) {
                numbers.set(numberOf(words.subList(index, index + width)));
            }
        } while (!cursor.equals("0"));
        String size = caller.call(count());
        if (!Integer.toString(numbers.cardinality()).equals(size)) {
            throw new IOException(key + " reports " + size + " elements, but a scan finds " + numbers.cardinality());
        }
        return numbers;
    }

    private int numberOf(List<String> element) throws IOException {
        String digits = element.getFirst().substring(element.getFirst().indexOf(':') + 1);
        int number = Integer.parseInt(digits);
        if (!element.equals(List.of(name(number), digits).subList(0, element.size()))) {
            throw new IOException(key + " has the element " + element + ", which was never written");
        }
        return number;
    }
}
