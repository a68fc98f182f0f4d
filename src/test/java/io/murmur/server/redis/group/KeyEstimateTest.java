package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyEstimateTest {

    private static final int ROWS = 32;

    private final List<Key> rows = new ArrayList<>();
    private int expiredDatabases;
    private int requests;

    private void add(int database, int count) {
        IntStream.range(0, count)
                .forEach(number ->
                        rows.add(Key.inDatabase(database, Value.of("k" + number).bytes())));
        rows.sort(Comparator.comparing(Key::hash, Long::compareUnsigned));
    }

    private CountedPage read(GroupOperation.CountKeys request) {
        requests++;
        List<Key> found = rows.stream()
                .filter(key -> key.isInAnyOf(request.databases()))
                .limit(ROWS + 1)
                .toList();
        long[] counts = new long[Key.DATABASES];
        found.stream()
                .limit(ROWS)
                .filter(key -> !key.isInAnyOf(expiredDatabases))
                .forEach(key -> counts[key.database()]++);
        boolean isLast = found.size() <= ROWS;
        return new CountedPage.Counted(
                KeyCounts.of(counts), isLast ? 0 : found.getLast().hash(), isLast);
    }

    private KeyCounts estimate() {
        List<Outcome> outcomes = new ArrayList<>();
        new KeyEstimate(ROWS, (request, onPage) -> onPage.accept(read(request)))
                .estimate(Key.ALL_DATABASES, outcomes::add);
        assertEquals(1, outcomes.size());
        return ((Outcome.Counted) outcomes.getFirst()).numbers();
    }

    @Test
    void countsASmallDatabaseExactlyBesideLargerOnes() {
        add(0, 20_000);
        add(3, 500);
        add(15, 2);
        KeyCounts counts = estimate();
        assertEquals(20_000, (double) counts.in(0), 10_000);
        assertEquals(500, (double) counts.in(3), 250);
        assertEquals(2, counts.in(15));
        assertEquals(3, requests);
    }

    @Test
    void findsADatabaseBesideOneWhoseKeysHaveExpired() {
        add(2, 5_000);
        add(5, 1);
        expiredDatabases = 1 << 2;
        KeyCounts counts = estimate();
        assertEquals(0, counts.in(2));
        assertEquals(1, counts.in(5));
    }
}
