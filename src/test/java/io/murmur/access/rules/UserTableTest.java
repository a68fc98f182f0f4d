package io.murmur.access.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that merging user tables gives the same result in any order.
class UserTableTest {

    /// Returns a random table. It uses few names, times, nodes and texts, so that many changes conflict and some
    /// tie.
    private static UserTable random(Random random) {
        UserTable table = UserTable.EMPTY;
        for (int i = random.nextInt(6); i > 0; i--) {
            String text = random.nextBoolean() ? null : "on +get" + random.nextInt(2);
            UserRecord change = new WholeUser(text, random.nextInt(3), new NodeId(random.nextInt(2)));
            table = table.withChange("user" + random.nextInt(3), change);
        }
        return table;
    }

    @Test
    void mergesInAnyOrder() {
        Random random = new Random(33);
        for (int round = 0; round < 20_000; round++) {
            UserTable a = random(random);
            UserTable b = random(random);
            UserTable c = random(random);
            assertEquals(a.merge(b), b.merge(a));
            assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
            assertSame(a, a.merge(a));
            UserTable both = a.merge(b);
            assertSame(both, both.merge(b));
        }
    }

    @Test
    void keepsTheNewestChange() {
        NodeId node = new NodeId(1);
        UserTable old = UserTable.EMPTY.withChange("a", new WholeUser("on", 5, node));
        UserTable deleted = UserTable.EMPTY.withChange("a", new WholeUser(null, 6, node));
        assertEquals(deleted, old.merge(deleted));
        assertSame(deleted, deleted.merge(old));
        assertSame(
                deleted.records().get("a"),
                deleted.withChange("a", new WholeUser("on", 5, node)).records().get("a"));
    }

    @Test
    void encodingRoundTrips() {
        Random random = new Random(34);
        for (int round = 0; round < 2_000; round++) {
            UserTable table = random(random);
            byte[] encoded = table.encoded();
            BytesReader in = new BytesReader(encoded);
            assertEquals(table, UserTable.readFrom(in, false));
            in.expectEnd();
            if (encoded.length > 1) {
                byte[] cut = Arrays.copyOf(encoded, encoded.length - 1);
                assertThrows(MalformedBytes.class, () -> UserTable.readFrom(new BytesReader(cut), false));
                assertNotEquals(0, table.records().size());
            }
        }
    }
}
