package io.murmur.actor.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.NodeClock;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LaneCollectionsTest {

    private static final Key KEY = Key.of("k");
    private static final Routing ROUTING = new Routing(1, 0, 1);

    @Test
    void fetchedPagesLeaveClientsTwoThirdsOfTheTime(@TempDir Path folder) throws Exception {
        try (DataDirectory directory = new DataDirectories().opened(folder)) {
            NodeClock clock = () -> at(0);
            var dependencies = ReaderActorTest.supplies(
                    directory, clock, ReaderActorTest.ways(directory.identity().node(), clock, (_, _, _) -> true));
            var collections = new LaneCollections(
                    dependencies, new ObjectLoader(directory.objects(), dependencies.statistics(), _ -> {}));
            assertFalse(collections.defers(page(500), at(0)), "no client is waiting");
            assertFalse(
                    collections.defers(new ReplicaRequest.Merge(ROUTING, KEY, StoredObject.ABSENT, List.of()), at(0)));
            assertFalse(collections.defers(page(1), at(0)));
            assertTrue(collections.defers(page(500), at(0)));
            assertTrue(collections.defers(page(400), at(0)));

            assertEquals(List.of(page(500)), collections.takeStep(at(0)));
            collections.onBatchEnded(at(50));
            assertEquals(List.of(), collections.takeStep(at(149)));
            assertEquals(List.of(page(400)), collections.takeStep(at(150)));
            assertFalse(collections.hasWork());
        }
    }

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    private static ReplicaRequest.MergeRows page(int rows) {
        Map<Key, StoredObject> byKey = IntStream.range(0, rows)
                .boxed()
                .collect(
                        Collectors.toMap(row -> ElementRows.keyOf(KEY, Value.of("m" + row)), _ -> StoredObject.ABSENT));
        return new ReplicaRequest.MergeRows(ROUTING, KEY, 0, new RowDelta(StoredObject.ABSENT, byKey), 1);
    }
}
