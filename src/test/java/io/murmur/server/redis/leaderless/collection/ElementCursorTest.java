package io.murmur.server.redis.leaderless.collection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.XxHash64;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests that the cursors of `HSCAN`, `SSCAN` and `ZSCAN` work with clients in any language.
class ElementCursorTest {

    /// Some clients store numbers as floating point, with 53 bits of precision. These clients must still get every
    /// element once.
    @Test
    void survivesClientsWith53BitNumbers() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            TreeSet<Value> names = new TreeSet<>();
            for (int i = random.nextInt(2000); i >= 0; i--) {
                names.add(Value.of("member" + random.nextInt()));
            }
            List<Value> listed = new ArrayList<>();
            String cursor = "0";
            do {
                ElementPage page = ElementPage.of(names, ElementCursor.parse(cursor), 1 + random.nextInt(50));
                listed.addAll(page.names());
                cursor = Long.toString((long) Double.parseDouble(ElementCursor.format(page.nextPosition())));
            } while (!cursor.equals("0"));
            assertEquals(names.size(), listed.size(), "seed " + seed);
            assertEquals(names, new TreeSet<>(listed), "seed " + seed);
        }
    }

    /// Earlier versions returned the hash of the next element as the cursor.
    @Test
    void acceptsCursorsOfEarlierVersions() {
        for (int i = 0; i < 10_000; i++) {
            Value name = Value.of("member" + i);
            String earlier = Long.toUnsignedString(XxHash64.hash(name.bytes(), 0, name.length(), 0));
            assertEquals(ElementCursor.positionOf(name), ElementCursor.parse(earlier));
        }
    }

    @Test
    void rejectsCursorsThatAreNot64BitNumbers() {
        assertThrows(CommandError.class, () -> ElementCursor.parse("-1"));
        assertThrows(CommandError.class, () -> ElementCursor.parse("99999999999999999999"));
    }
}
