package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowPageTest {

    private static final Routing ROUTING = new Routing(7, 3, 1);
    private static final long NOW = 1000;

    private static List<Key> keys(int count, int bytes) {
        return IntStream.range(0, count)
                .mapToObj(number -> key(number, bytes))
                .sorted()
                .toList();
    }

    private static Key key(int number, int bytes) {
        return Key.of("x".repeat(bytes) + number);
    }

    private static RowPage page(int limit) {
        return new RowPage(new ReplicaRequest.ListRows(ROUTING, 0, limit, NOW, 0));
    }

    private static IndexRow row(long expiresAt, long content) {
        return new IndexRow(expiresAt, new ObjectDigest(1, content), 10);
    }

    @Test
    void judgesExpiryByTheTimeInTheRequest() {
        List<Key> keys = keys(4, 1);
        RowPage page = page(10);
        assertTrue(page.add(keys.get(0), row(Expiry.NEVER, 1)));
        assertTrue(page.add(keys.get(1), row(NOW + 1, 2)));
        assertTrue(page.add(keys.get(2), row(NOW, 3)));
        assertTrue(page.add(keys.get(3), row(IndexRow.DELETED_AT, 4)));
        List<ListedRow> rows = List.of(
                new ListedRow(keys.get(0), 1, Visibility.LIVING),
                new ListedRow(keys.get(1), 2, Visibility.LIVING),
                new ListedRow(keys.get(2), 3, Visibility.ENDED),
                new ListedRow(keys.get(3), 4, Visibility.NOTHING));
        assertEquals(new ReplicaReply.RowsListed(7, rows, 0, true), page.toReply());
    }

    @Test
    void passesOverOtherDatabases() {
        List<Key> keys = IntStream.range(0, 20_000)
                .mapToObj(number ->
                        Key.inDatabase(number % 4 == 0 ? 3 : 0, ("k" + number).getBytes(StandardCharsets.UTF_8)))
                .sorted()
                .toList();
        List<Key> listed = new ArrayList<>();
        int pages = 0;
        for (int at = 0; at < keys.size(); pages++) {
            RowPage page = new RowPage(new ReplicaRequest.ListRows(ROUTING, 0, Integer.MAX_VALUE, NOW, 3));
            int from = at;
            while (at < keys.size() && page.add(keys.get(at), row(Expiry.NEVER, 1))) {
                at++;
            }
            assertTrue(at > from, "a page moves on");
            assertEquals(at == keys.size(), page.toReply().last());
            page.toReply().rows().forEach(row -> listed.add(row.key()));
        }
        assertEquals(keys.stream().filter(key -> key.database() == 3).toList(), listed);
        assertEquals(2, pages, "a page ends after 10,000 keys of others");
    }

    @Test
    void endsAfterTheRequestedNumberOfLiveKeys() {
        List<Key> keys = keys(4, 1);
        RowPage page = page(2);
        assertTrue(page.add(keys.get(0), row(IndexRow.DELETED_AT, 1)));
        assertTrue(page.add(keys.get(1), row(Expiry.NEVER, 1)));
        assertTrue(page.add(keys.get(2), row(Expiry.NEVER, 1)));
        assertFalse(page.add(keys.get(3), row(Expiry.NEVER, 1)));
        assertEquals(3, page.toReply().rows().size());
        assertEquals(keys.get(3).hash(), page.toReply().nextHash());
        assertFalse(page.toReply().last());
    }

    @Test
    void limitsTheNumberOfRowsIncludingDeletedOnes() {
        List<Key> keys = keys(40, 3);
        RowPage page = page(2);
        int taken = 0;
        while (page.add(keys.get(taken), row(IndexRow.DELETED_AT, 1))) {
            taken++;
        }
        assertEquals(32, taken);
    }

    @Test
    void limitsTheTotalSizeOfKeys() {
        List<Key> keys = keys(20, RowPage.KEY_BYTES_MAX / 4);
        RowPage page = page(1000);
        int taken = 0;
        while (page.add(keys.get(taken), row(Expiry.NEVER, 1))) {
            taken++;
        }
        assertEquals(4, taken);
        assertEquals(keys.get(4).hash(), page.toReply().nextHash());
    }

    /// Two keys with equal hashes cannot be constructed, so the same key is added twice.
    @Test
    void neverEndsBetweenKeysWithEqualHashes() {
        List<Key> keys = keys(2, 1);
        RowPage page = page(1);
        assertTrue(page.add(keys.get(0), row(Expiry.NEVER, 1)));
        assertTrue(page.add(keys.get(0), row(Expiry.NEVER, 1)));
        assertFalse(page.add(keys.get(1), row(Expiry.NEVER, 1)));
        assertEquals(2, page.toReply().rows().size());
    }
}
