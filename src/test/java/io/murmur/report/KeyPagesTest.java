package io.murmur.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.server.http.KeyListing;
import io.murmur.server.http.KeyListing.Page;
import io.murmur.server.http.KeyListing.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyPagesTest {

    private static final int PARTITIONS = 16;

    private final List<List<Key>> partitions = new ArrayList<>();
    private final KeyPages pages = new KeyPages(
            (operation, _, receiver) -> receiver.onOutcome(answer((ClientOperation.List) operation), null), PARTITIONS);
    private int unavailable = -1;

    private void store(int keysPerPartition) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            String prefix = "p" + partition + ":";
            partitions.add(IntStream.range(0, keysPerPartition)
                    .mapToObj(number -> Key.of(prefix + number))
                    .sorted(Comparator.comparing(Key::hash, Long::compareUnsigned))
                    .toList());
        }
    }

    private Outcome answer(ClientOperation.List request) {
        List<Key> rest = partitions.get(request.partition()).stream()
                .filter(key -> Long.compareUnsigned(key.hash(), request.fromHash()) >= 0)
                .toList();
        if (request.partition() == unavailable) {
            return new Outcome.Failed(Failure.UNKNOWN);
        }
        return rest.size() <= request.limit()
                ? new Outcome.Listed(rest, 0, true)
                : new Outcome.Listed(
                        rest.subList(0, request.limit()),
                        rest.get(request.limit()).hash(),
                        false);
    }

    private KeyListing.Result list(String pattern, Position from) {
        return pages.list(0, pattern, from).toCompletableFuture().join();
    }

    private List<Key> listAll(String pattern) {
        List<Key> all = new ArrayList<>();
        for (Position from = Position.START; from != null; ) {
            Page page = assertInstanceOf(Page.class, list(pattern, from));
            assertTrue(page.keys().size() <= KeyPages.PAGE_KEYS);
            all.addAll(page.keys());
            from = page.next();
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 25, 100, 600})
    void listsEachKeyOnce(int keysPerPartition) {
        store(keysPerPartition);
        assertEquals(partitions.stream().flatMap(List::stream).toList(), listAll("*"));
        assertEquals(partitions.get(13), listAll("p13:*"));
    }

    @Test
    void boundsTheSearchForARarePattern() {
        store(KeyPages.EXAMINED_MAX / 10);
        Page page = assertInstanceOf(Page.class, list("absent", Position.START));
        assertEquals(List.of(), page.keys());
        assertNotNull(page.next());
    }

    @Test
    void endsAPageBeforeAnUnavailablePartitionAndNeverSkipsIt() {
        store(1);
        unavailable = 1;
        Position next = new Position(1, 0);
        assertEquals(new Page(partitions.getFirst(), 1, next), list("*", Position.START));
        assertEquals(new KeyListing.Unavailable(1), list("*", next));
    }
}
