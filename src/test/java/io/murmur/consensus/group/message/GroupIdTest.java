package io.murmur.consensus.group.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The number of a group is stored in the log and the rows, so released data depends on its formula.
final class GroupIdTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0, 256, 0",
        "0, 255, 256, 255",
        "1, 158, 256, 414",
        "7, 3, 16, 115",
        "100000, 16383, 16384, 1638416383"
    })
    void isRangeTimesPartitionsPlusHome(int range, int home, int count, int number) {
        Partitions partitions = new Partitions(count);
        GroupId group = GroupId.of(range, home, partitions);

        assertEquals(number, group.number());
        assertEquals(range, group.range(partitions));
        assertEquals(home, group.home(partitions));
    }
}
