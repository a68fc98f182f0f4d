package io.murmur.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyTest {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void keyInDatabase0EqualsItsName() {
        assertEquals(Key.of("user:1"), Key.inDatabase(0, bytes("user:1")));
        assertEquals(0, Key.of("user:1").database());
        assertEquals("user:1", Key.of("user:1").toString());
    }

    @Test
    void encodingPreservesDatabaseAndName() {
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            byte[] name = new byte[random.nextInt(12)];
            random.nextBytes(name);
            int database = random.nextInt(Key.DATABASES);
            Key read = Key.ofOwned(Key.inDatabase(database, name).bytes());
            assertEquals(database, read.database());
            assertArrayEquals(name, read.name());
        }
    }

    @Test
    void sameNameIsDifferentKeyInEachDatabase() {
        TreeSet<Key> keys = new TreeSet<>();
        for (int database = 0; database < Key.DATABASES; database++) {
            keys.add(Key.inDatabase(database, bytes("k")));
        }
        assertEquals(Key.DATABASES, keys.size());
        assertNotEquals(Key.inDatabase(1, bytes("k")), Key.inDatabase(2, bytes("k")));
    }

    @Test
    void encodedKeysOfOtherDatabasesAreReservedInDatabase0() {
        assertTrue(Key.isReserved(Key.inDatabase(7, bytes("k")).bytes()));
    }
}
