package io.murmur.leaderless.antientropy.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeysAnswerTest {
    private static final Key HASH = Key.of("hash");
    private static final Key FIRST_ROW = HASH.elementRow(new byte[] {1});
    private static final Key SECOND_ROW = HASH.elementRow(new byte[] {2});
    private static final Key OTHER = Key.of("other");
    private static final Key LOST = Key.of("lost");

    private final List<Key> reads = new ArrayList<>();

    /// A table without objects, whose index has one key.
    private final Holdings holdings = new Holdings() {
        @Override
        public StoredObject object(int partition, Key key) {
            reads.add(key);
            return StoredObject.ABSENT;
        }

        @Override
        public StoredSegment segment(int partition, int segment) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long digest(int partition, Key key) {
            return key.equals(LOST) ? 7 : 0;
        }
    };

    private SyncReply.KeysShown show(int bytesMax, Key... keys) {
        return (SyncReply.KeysShown) new KeysAnswer(holdings, new SyncRequest.ShowKeys(1, 0, List.of(keys), bytesMax))
                .build(new ReplicaClock(0, 1, 0, 0, new PartitionClock()));
    }

    @Test
    void readsAHeadOnceAfterItsRows() {
        SyncReply.KeysShown shown = show(1_000, FIRST_ROW, SECOND_ROW, OTHER);

        assertEquals(List.of(FIRST_ROW, SECOND_ROW, HASH, OTHER), reads);
        assertEquals(3, shown.objects().size());
        assertEquals(List.of(HASH), shown.heads().stream().map(KeyedObject::key).toList());
        assertFalse(shown.hasLostRows());
    }

    @Test
    void aFullPageStillHasTheHeadOfItsLastRow() {
        SyncReply.KeysShown shown = show(1, FIRST_ROW, SECOND_ROW);

        assertEquals(List.of(FIRST_ROW, HASH), reads);
        assertEquals(1, shown.objects().size());
    }

    @Test
    void reportsAKeyThatOnlyTheIndexHas() {
        assertTrue(show(1_000, OTHER, LOST).hasLostRows());
    }
}
