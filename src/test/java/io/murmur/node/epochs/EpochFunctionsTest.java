package io.murmur.node.epochs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.script.Catalog;
import org.junit.jupiter.api.Test;

/// Tests that a change of the functions is refused before it could stop a member.
final class EpochFunctionsTest {

    private static NodeCondition withFreeDisk(long bytes) {
        return new NodeCondition(1, 1, 0, 0, 0, bytes);
    }

    @Test
    void noticesAFullDiskWhateverItsNodeHasReportedBefore() {
        NodeCondition full = withFreeDisk(Catalog.STORED_BYTES_MAX);
        for (long earlierBytes = 0; earlierBytes < 1L << 30; earlierBytes += 1L << 20) {
            NodeCondition reported = full.ignoringSmallChangesSince(withFreeDisk(earlierBytes));
            assertTrue(reported.freeDiskBytes() < EpochFunctions.FREE_BYTES_MIN, reported::toString);
        }
    }
}
