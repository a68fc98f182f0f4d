package io.murmur.load.operator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A type of large collection, with a model of its commands.
///
/// The *content* of a collection is the list of words that the command [#read] returns. The fields of a hash are
/// sorted, because their order is not defined.
enum CollectionType {
    HASH,
    SORTED_SET,
    LIST;

    /// Of this many random steps, one deletes the whole collection.
    private static final int STEPS_PER_DELETE = 400;

    private static final int DRAWS = 20;
    private static final int BULKS_PER_SIZE = 10;
    private static final int PADDING_MAX = 40;
    private static final int SCORE_MAX = 100_000;

    /// A command, the reply that it must get, and the content after it.
    record Step(List<String> command, String reply, List<String> content) {}

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the command that reads the whole collection.
    List<String> read(String key) {
        return switch (this) {
            case HASH -> List.of("HGETALL", key);
            case SORTED_SET -> List.of("ZRANGE", key, "0", "-1", "WITHSCORES");
            case LIST -> List.of("LRANGE", key, "0", "-1");
        };
    }

    /// Returns the command that counts the elements.
    List<String> count(String key) {
        return switch (this) {
            case HASH -> List.of("HLEN", key);
            case SORTED_SET -> List.of("ZCARD", key);
            case LIST -> List.of("LLEN", key);
        };
    }

    /// Converts the reply of [#read]. A field that the reply has twice stays twice.
    List<String> contentOf(String reply) {
        List<String> words = reply.lines().toList();
        if (this != HASH) {
            return words;
        }
        return IntStream.range(0, words.size() / 2)
                .mapToObj(pair -> words.subList(2 * pair, 2 * pair + 2))
                .sorted(Comparator.comparing(List::getFirst))
                .flatMap(List::stream)
                .toList();
    }

    int elements(List<String> content) {
        return this == LIST ? content.size() : content.size() / 2;
    }

    /// Returns a step that adds many elements. In a hash or a sorted set, it also changes some existing ones.
    ///
    /// @param size the usual number of elements
    Step grow(String key, List<String> content, int size, RandomGenerator random) {
        return add(key, content, bulk(size), size, random);
    }

    /// Returns a random step for a collection that is not empty. Most steps change or read one element. The number of
    /// elements stays near `size`.
    Step next(String key, List<String> content, int size, RandomGenerator random) {
        if (random.nextInt(STEPS_PER_DELETE) == 0) {
            return new Step(List.of("DEL", key), "1", List.of());
        }
        int elements = elements(content);
        int place = random.nextInt(elements);
        int draw = random.nextInt(DRAWS);
        if (draw < 2) {
            return elements < size ? grow(key, content, size, random) : remove(key, content, place, bulk(size));
        }
        if (draw < 4) {
            return look(key, content, place);
        }
        if (draw < 8) {
            return remove(key, content, place, 1);
        }
        return draw < 14 ? add(key, content, 1, size, random) : change(key, content, place, random);
    }

    private static int bulk(int size) {
        return Math.max(2, size / BULKS_PER_SIZE);
    }

    private Step add(String key, List<String> content, int count, int size, RandomGenerator random) {
        if (this == LIST) {
            return count == 1 && random.nextBoolean()
                    ? insert(key, content, random)
                    : push(key, content, count, random);
        }
        Map<String, String> pairs = new TreeMap<>();
        for (int number = 0; number < count; number++) {
            pairs.put("element-" + random.nextInt(2 * size), newValue(random));
        }
        return put(key, content, pairs);
    }

    private Step put(String key, List<String> content, Map<String, String> pairs) {
        List<String> command = new ArrayList<>(List.of(this == HASH ? "HSET" : "ZADD", key));
        pairs.forEach((name, value) -> command.addAll(this == HASH ? List.of(name, value) : List.of(value, name)));
        Map<String, String> all = new TreeMap<>();
        for (int index = 0; index < content.size(); index += 2) {
            all.put(content.get(index), content.get(index + 1));
        }
        all.putAll(pairs);
        // The sort is stable, so members with equal scores stay in the order of their names.
        List<String> after = all.entrySet().stream()
                .sorted(Comparator.comparingLong(pair -> this == HASH ? 0 : Long.parseLong(pair.getValue())))
                .flatMap(pair -> Stream.of(pair.getKey(), pair.getValue()))
                .toList();
        return new Step(command, Integer.toString(all.size() - elements(content)), after);
    }

    private Step push(String key, List<String> content, int count, RandomGenerator random) {
        List<String> values =
                Stream.generate(() -> newValue(random)).limit(count).toList();
        boolean isLeft = random.nextBoolean();
        List<String> after = isLeft ? splice(content, 0, 0, values.reversed()) : join(content, values);
        return new Step(join(List.of(isLeft ? "LPUSH" : "RPUSH", key), values), Integer.toString(after.size()), after);
    }

    private Step insert(String key, List<String> content, RandomGenerator random) {
        int place = random.nextInt(content.size());
        String value = newValue(random);
        return new Step(
                List.of("LINSERT", key, "BEFORE", content.get(place), value),
                Integer.toString(content.size() + 1),
                splice(content, place, place, List.of(value)));
    }

    private Step change(String key, List<String> content, int place, RandomGenerator random) {
        String value = newValue(random);
        if (this != LIST) {
            return put(key, content, Map.of(content.get(2 * place), value));
        }
        List<String> command = List.of("LSET", key, Integer.toString(place), value);
        return new Step(command, "OK", splice(content, place, place + 1, List.of(value)));
    }

    /// Removes up to `wanted` elements. A list loses a range at its start, and the other types at `place`.
    private Step remove(String key, List<String> content, int place, int wanted) {
        if (this == LIST && wanted > 1) {
            List<String> after = splice(content, 0, Math.min(wanted, content.size()), List.of());
            return new Step(List.of("LTRIM", key, Integer.toString(wanted), "-1"), "OK", after);
        }
        int until = Math.min(elements(content), place + wanted);
        int width = this == LIST ? 1 : 2;
        List<String> names = IntStream.range(place, until)
                .mapToObj(index -> content.get(width * index))
                .toList();
        List<String> command = switch (this) {
            case HASH -> join(List.of("HDEL", key), names);
            case SORTED_SET ->
                wanted == 1
                        ? List.of("ZREM", key, names.getFirst())
                        : List.of("ZREMRANGEBYRANK", key, Integer.toString(place), Integer.toString(until - 1));
            case LIST -> List.of("LREM", key, "1", names.getFirst());
        };
        return new Step(
                command, Integer.toString(names.size()), splice(content, width * place, width * until, List.of()));
    }

    /// Reads one element. A rank or an index depends on the counts in the inner pages.
    private Step look(String key, List<String> content, int place) {
        return switch (this) {
            case HASH -> new Step(List.of("HGET", key, content.get(2 * place)), content.get(2 * place + 1), content);
            case SORTED_SET ->
                new Step(List.of("ZRANK", key, content.get(2 * place)), Integer.toString(place), content);
            case LIST -> new Step(List.of("LINDEX", key, Integer.toString(place)), content.get(place), content);
        };
    }

    /// Returns a score, or a unique value. Values differ in length, so that a change moves the rest of its page.
    private String newValue(RandomGenerator random) {
        return this == SORTED_SET
                ? Integer.toString(random.nextInt(SCORE_MAX))
                : Long.toHexString(random.nextLong()) + "-".repeat(random.nextInt(PADDING_MAX));
    }

    private static List<String> splice(List<String> words, int from, int until, List<String> inserted) {
        return join(join(words.subList(0, from), inserted), words.subList(until, words.size()));
    }

    static List<String> join(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
