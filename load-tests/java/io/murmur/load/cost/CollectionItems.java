package io.murmur.load.cost;

import io.murmur.load.bench.BulkLoad;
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
    private static final long PRIME = 2_654_435_761L;

    private CollectionItems() {}

    static void hash(Trial trial) throws IOException, InterruptedException {
        load(trial, "HSET", "HLEN", i -> List.of(BulkLoad.member(i), "1"));
    }

    static void set(Trial trial) throws IOException, InterruptedException {
        load(trial, "SADD", "SCARD", i -> List.of(BulkLoad.member(i)));
    }

    static void sortedSet(Trial trial) throws IOException, InterruptedException {
        load(trial, "ZADD", "ZCARD", i -> List.of(Long.toString(i * PRIME % Integer.MAX_VALUE), BulkLoad.member(i)));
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
        Batches.send(client, List.of("ZADD", KEY), size + KEPT, i -> List.of(Integer.toString(i), BulkLoad.member(i)));
        trial.awaitIdle();
        trial.measure("ZREMRANGEBYSCORE", () -> client.expect(size, "ZREMRANGEBYSCORE", KEY, "-inf", "(" + size));
        client.expect(KEPT, "ZCARD", KEY);
        client.expect(BulkLoad.member(size), "ZRANGE", KEY, "0", "0");
    }

    static void arguments(Trial trial) throws IOException, InterruptedException {
        int members = trial.size() - 2;
        String[] words = Stream.concat(
                        Stream.of("SADD", KEY), IntStream.range(0, members).mapToObj(BulkLoad::member))
                .toArray(String[]::new);
        trial.measure("one SADD with that many arguments", () -> trial.client().expect(members, words));
        trial.client().expect(members, "SCARD", KEY);
    }
}
