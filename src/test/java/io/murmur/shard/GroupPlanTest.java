package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.Retention;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Released data depends on which groups a namespace has.
final class GroupPlanTest {

    @Test
    void numbersGroupsByTheRangeOfTheirNamespaceAndTheirHome() {
        Partitions partitions = new Partitions(4);
        var map = new PartitionMap(
                1, partitions, Collections.nCopies(4, new PartitionMap.ReplicaSet(1, List.of(new NodeId(1)))));
        Namespaces namespaces = new Namespaces(
                Namespace.raft("default", 1, true),
                List.of(Namespace.raft("jobs", 1, true), Namespace.raft("spread", 1, false)));

        assertEquals(List.of(0, 6, 8, 9, 10, 11), numbersIn(new GroupPlan(namespaces, map)));
        // After a protocol change, a namespace has a new range and the same home partition.
        assertEquals(
                List.of(0, 8, 9, 10, 11, 14),
                numbersIn(new GroupPlan(namespaces.withGroupNumbers(List.of(0, 3, 2), List.of(0, 1, 2)), map)));
    }

    @Test
    void givesEachFeedAShareOfTheLimitAndTheWholeForRecentChanges() {
        var map = new PartitionMap(
                1, new Partitions(4), Collections.nCopies(4, new PartitionMap.ReplicaSet(1, List.of(new NodeId(1)))));
        Namespace spread = Namespace.raft("default", 1, false).withChanges(new Retention(1_000, 4 << 20));
        GroupPlan plan = new GroupPlan(new Namespaces(spread, List.of()), map);

        FeedSettings feed = Objects.requireNonNull(plan.feedOf(plan.groupsAt(0).getFirst()));

        assertEquals(1 << 20, feed.shareBytes());
        assertEquals(4 << 20, feed.bytesMax());
    }

    private static List<Integer> numbersIn(GroupPlan plan) {
        return plan.replicas().keySet().stream().map(GroupId::number).toList();
    }
}
