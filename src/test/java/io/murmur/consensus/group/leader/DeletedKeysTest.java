package io.murmur.consensus.group.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import org.junit.jupiter.api.Test;

/// Tests what a leader still knows after many evictions.
final class DeletedKeysTest {

    private static final Key KEY = Key.of("k");

    private final DeletedKeys keys = new DeletedKeys(0);

    private void evictManyOldKeys() {
        for (int i = 0; i < 20_000; i++) {
            keys.add(Key.of("old" + i), 100 + i, 1);
        }
    }

    @Test
    void evictionsOfOldKeysDoNotAffectAMissingKey() {
        keys.add(Key.of("deleted"), 20, 20);
        evictManyOldKeys();
        assertTrue(keys.isUnwrittenSince(10, KEY));
        assertFalse(keys.isUnwrittenSince(10, Key.of("deleted")));
    }

    @Test
    void aForgottenEvictionStillCountsAsAChange() {
        keys.add(KEY, 30, 20);
        evictManyOldKeys();
        assertFalse(keys.isUnwrittenSince(19, KEY));
        assertFalse(keys.isUntouchedSince(29, KEY));
    }
}
