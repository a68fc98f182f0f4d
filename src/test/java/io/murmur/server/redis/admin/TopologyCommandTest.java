package io.murmur.server.redis.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import io.murmur.resp.WriteLimits;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the reply of `KV.TOPOLOGY`, on which client libraries depend.
final class TopologyCommandTest {

    private static final NodeId A = new NodeId(7);
    private static final NodeId B = new NodeId(3);
    private static final NodeId C = new NodeId(5);
    private static final NodeId STRANGER = new NodeId(9);

    @Test
    void namesNodesByIndexAndTheFirstReachableCandidateAsLeader() throws IOException {
        Topology topology = new Topology(
                "c1",
                4,
                List.of(Feature.LOCKS, Feature.LARGE_VALUES),
                List.of(
                        new Topology.Member(new ClusterNode(A, "a", "ha", 11, false, false), 0, "", true),
                        new Topology.Member(new ClusterNode(B, "b", "hb", 21, true, true), 20, "east", true),
                        new Topology.Member(new ClusterNode(C, "c", "hc", 31, false, true), 30, "west", true)),
                List.of(List.of(A, B), List.of(C, STRANGER, B), List.of(A)),
                List.of(
                        new Topology.Groups(TestNamespace.active("default", 2, 2), List.of()),
                        new Topology.Groups(
                                Namespace.spread("bank", 2, CommitProtocol.TWO_PHASE),
                                List.of(List.of(A, A, B), List.of(C, B, C), List.of(A))),
                        new Topology.Groups(Namespace.raft("jobs", 2, true), List.of(List.of(C, B, C, A)))),
                LinkTimes.builder().put(B, C, 11_000).put(A, C, 49_000).build());

        byte[] encoded = ReplyEncoder.encode(
                TopologyCommand.buildReply(
                        topology,
                        new Namespaces(TestNamespace.active("default", 2, 2), List.of()),
                        new WriteLimits(1, 2, 3, 4),
                        5),
                RespVersion.RESP3);

        assertEquals(
                """
                {cluster: c1, epoch: 4, self: 1, partitions: 3, features: [locks, large-values], nodes: [\
                {name: a, host: ha, port: 0, cluster-port: 11, zone: , reachable: 0}, \
                {name: b, host: hb, port: 20, cluster-port: 21, zone: east, reachable: 1}, \
                {name: c, host: hc, port: 30, cluster-port: 31, zone: west, reachable: 1}], \
                replicas: [[0, 1], [2, 1], [0]], namespaces: [\
                {name: default, protocol: active, together: 0, commit: off, conflict: siblings, \
                leaders: [], voters: [], stale-reads: 0}, \
                {name: bank, protocol: raft, together: 0, commit: two-phase, conflict: siblings, \
                leaders: [1, 2, -1], voters: [], stale-reads: 0}, \
                {name: jobs, protocol: raft, together: 1, commit: off, conflict: siblings, \
                leaders: [2], voters: [2, 1, 0], stale-reads: 0}], round-trip-micros: [-1, 0, 11000], \
                write-limits: {request-bytes: 1, arguments: 2, change-bytes: 3, passive-bytes: 4}, pipelined-restore: 1, \
                wall-millis: 5}\
                """, new ReplyReader(new ByteArrayInputStream(encoded)).read().replace("\"", ""));
    }
}
