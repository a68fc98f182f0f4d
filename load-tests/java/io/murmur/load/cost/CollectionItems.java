package io.murmur.load.cost;

import io.murmur.load.target.Batches;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The items that work on one large collection.
final class CollectionItems {

    private static final String KEY = "collection";
    private static final int KEPT = 10;
    private static final long ELEVEN_DIGITS = 10_000_000_000L;
    private static final long PRIME = 2_654_435_761L;

    private CollectionItems() {}

    static void hash(Trial trial) throws IOException, InterruptedException {
        load(trial, "HSET", "HLEN", i -> List.of(element(i), "1"));
    }

    static void set(Trial trial) throws IOException, InterruptedException {
        load(trial, "SADD", "SCARD", i -> List.of(element(i)));
    }

    static void sortedSet(Trial trial) throws IOException, InterruptedException {
        load(trial, "ZADD", "ZCARD", i -> List.of(Long.toString(i * PRIME % Integer.MAX_VALUE), element(i)));
    }

    private static void load(Trial trial, String add, String count, IntFunction<List<String>> element)
            throws IOException, InterruptedException {
        trial.measure("load with " + add, () -> Batches.send(trial.client(), List.of(add, KEY), trial.size(), element));
        trial.client().expect(trial.size(), count, KEY);
    }

    /// Measures the removal of a range. Some members stay, so that the command cannot simply drop the key.
    static void range(Trial trial) throws IOException, InterruptedException {
        RespClient client = trial.client();
        int size = trial.size();
        Batches.send(client, List.of("ZADD", KEY), size + KEPT, i -> List.of(Integer.toString(i), element(i)));
        trial.awaitIdle();
        trial.measure("ZREMRANGEBYSCORE", () -> client.expect(size, "ZREMRANGEBYSCORE", KEY, "-inf", "(" + size));
        client.expect(KEPT, "ZCARD", KEY);
        client.expect(element(size), "ZRANGE", KEY, "0", "0");
    }

    static void arguments(Trial trial) throws IOException, InterruptedException {
        int members = trial.size() - 2;
        String[] words = Stream.concat(
                        Stream.of("SADD", KEY), IntStream.range(0, members).mapToObj(CollectionItems::element))
                .toArray(String[]::new);
        trial.measure("one SADD with that many arguments", () -> trial.client().expect(members, words));
        trial.client().expect(members, "SCARD", KEY);
    }

    /// Returns twelve bytes that differ for each number. Successive numbers are not neighbours in sort order.
    static String element(int number) {
        return "e" + (ELEVEN_DIGITS + number * PRIME % (9 * ELEVEN_DIGITS));
    }
}
