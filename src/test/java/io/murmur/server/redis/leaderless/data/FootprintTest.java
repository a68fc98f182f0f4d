package io.murmur.server.redis.leaderless.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.Keys;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that the reported size of a key equals the size of its rows on disk.
class FootprintTest {

    private static final long NOW = 1_790_000_000_000L;

    @Test
    void countsBytesOfStoredRows() {
        Key key = Key.of("some key");
        for (int values = 0; values < 4; values++) {
            StoredObject object = object(values);
            Provenance arrival = new Provenance(Provenance.Source.SENT, NOW);
            long rows = Keys.object(7, key).length;
            rows += object.encoded().length;
            rows += Keys.object(7, key).length + IndexRow.of(object, arrival).encode().length;
            for (Sibling sibling : object.siblings()) {
                rows += Keys.dot(7, sibling.dot()).length + key.length();
            }
            assertEquals(rows, Footprint.bytesOf(key, object), values + " values");
        }
    }

    private static StoredObject object(int values) {
        List<Sibling> siblings = new ArrayList<>();
        VersionVector context = VersionVector.of(new Dot(new ActorId(new NodeId(1), 1), 9));
        for (int i = 0; i < values; i++) {
            Dot dot = new Dot(new ActorId(new NodeId(i + 2), 1), 300 * i + 1);
            siblings.add(new Sibling(dot, NOW, new OperationId(i, i), Value.of("v".repeat(100 * i)), null));
            context = context.with(dot);
        }
        return StoredObject.of(context, siblings);
    }
}
