package io.murmur.leaderless.operation.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how many replicas of a key must hold a value or remember an operation.
class LevelTest {

    @ParameterizedTest
    @CsvSource({
        "3, 2, 2, 2",
        "3, 3, 2, 2",
        "3, 2, 3, 3",
        "3, 3, 1, 2", // a later reader may ask two others
        "3, 2, 1, 2",
        "3, 1, 1, 1", // promised nothing
        "5, 3, 1, 3",
        "5, 2, 3, 3",
        "1, 1, 1, 1",
        "2, 2, 1, 1",
    })
    void readResultIntersectsEveryMajority(int replicas, int readQuorum, int writeQuorum, int holders) {
        assertEquals(holders, new Level(readQuorum, writeQuorum).requiredHolders(replicas));
    }

    @ParameterizedTest
    @CsvSource({
        "3, 2, 2, 2",
        "3, 3, 3, 2", // a reader at a majority may have asked the two others
        "3, 2, 1, 3",
        "3, 1, 2, 3",
        "5, 3, 3, 3",
        "5, 5, 5, 3",
        "1, 1, 1, 1",
    })
    void lookupReachesReplicaThatKnowsWrite(int replicas, int readQuorum, int writeQuorum, int witnesses) {
        assertEquals(witnesses, new Level(readQuorum, writeQuorum).requiredWitnesses(replicas));
    }
}
