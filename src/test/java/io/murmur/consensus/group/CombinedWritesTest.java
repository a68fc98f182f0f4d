package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Room;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The conditions under which a caller may send several writes as one transaction.
final class CombinedWritesTest {

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup leader = all.getFirst();

    @BeforeEach
    void writeKey() {
        leader.lead(all.get(1), all.get(2));
        leader.submit(1, 1, "SET", "k", "v");
        TestGroup.settle(all.toArray(TestGroup[]::new));
        assertTrue(leader.mayCombineWrites());
    }

    @Test
    void separatesWritesWithCommitProtocol() {
        leader.commitsAcrossGroups = true;
        assertFalse(leader.mayCombineWrites());
    }

    @Test
    void separatesWritesWithFeed() {
        leader.feed = new FeedSettings("default", "__changes__", 3_600_000, 1 << 30, 1 << 30);
        assertFalse(leader.mayCombineWrites());
    }

    @Test
    void separatesWritesWithSizeLimit() {
        leader.capacity.limitedDatabases = 1;
        assertFalse(leader.mayCombineWrites());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FREE")
    void separatesWritesWhenDiskIsShortOfRoom(Room room) {
        leader.diskRoom = room;
        assertFalse(leader.mayCombineWrites());
    }

    @Test
    void separatesWritesWhileRowsComeFromDisk() {
        leader.onDisk.add(Key.of("k"));
        assertFalse(leader.mayCombineWrites());
    }
}
