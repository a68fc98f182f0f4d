package io.murmur.metrics;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.background.ExchangeStatistics;
import io.murmur.actor.background.HandoffStatistics;
import io.murmur.actor.background.OversizedKeys;
import io.murmur.actor.background.PullStatistics;
import io.murmur.actor.background.PurgeStatistics;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.shard.hosting.CommitCounts;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.ElectionReason;
import io.murmur.shard.raft.RaftFigures;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.transport.wire.DropReason;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The metrics of a node with all sources bound. Each value is a different number.
final class BoundMetrics {

    private BoundMetrics() {}

    static NodeMetrics create() {
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindNode(new NodeSource(
                () -> true, () -> 2, () -> 1, () -> 7, () -> 4, () -> 9, () -> 300, () -> 100, () -> 0.25));
        metrics.bindServer(() -> 11, served());
        metrics.bindFrames(exchanged(), () -> 45);
        metrics.bindStorage(committed());
        metrics.bindDisk(() -> 38, () -> 36, () -> 37);
        metrics.bindOversizedKeys(new OversizedKeys(() -> 0));
        metrics.bindPulls(new PullStatistics(List.of(), () -> 0));
        metrics.bindRaft(led());
        metrics.bindPaxos(decided());
        metrics.bindSizes(FakeCapacities::exampleSummary, () -> 87);
        metrics.bindRefusals(() -> List.of(new RefusedCommand("jobs", "LPOP", Remedy.CONDITIONS, 88, 0)));
        metrics.bindTuning(() -> List.of(new TunedSetting(TunedSetting.REPAIR_RATE, "89", "1024")), () -> 89);
        metrics.bindTransactions(CommitCounts::new);
        metrics.bindLocalReads(_ -> 0);
        metrics.bindLinks(() -> List.of(new LinkStatus(
                "west",
                "redis://west:7378",
                "id",
                LinkStatus.DOWN,
                "cut",
                111,
                112,
                113,
                114,
                115,
                116,
                117.0,
                null,
                List.of(new LinkStatus.Fault("incoming", "login", "west/n2", "cut")))));
        metrics.setLinkTimes(Map.of("b", 0.011));
        metrics.bindGossip(() -> 81);
        metrics.bindBackups(() -> new Backups(List.of("orders"), 86.0, new ClusterDocument.Restorable(87, 88), 89.0));
        metrics.bindSelfRepair(
                () -> new SelfRepairStatus(
                        SelfRepairStatus.State.NEEDS_OPERATOR,
                        "c",
                        "c is absent",
                        new RepairRecord.Repair(RepairRecord.Kind.REPLACE, "b", 1_000),
                        2),
                () -> 2_000);
        metrics.bindLoneFounders(() -> 1);
        metrics.bindSetAside(() -> 88);
        metrics.bindClockWatch(() -> 82, () -> 83);
        metrics.bindCertificates(() -> 82, () -> true);
        metrics.bindNodeTls(Map.of("expired", () -> 85));
        metrics.bindAccess(Map.of("tls", () -> 83, "login", () -> 84));
        metrics.bindExchanges(new ExchangeStatistics(Map.of(), () -> 0));
        metrics.bindPurge(new PurgeStatistics());
        metrics.bindTracking(() -> new Tracking.Figures(1, 2, 3, 4, 5));
        metrics.bindHandoff(() -> 74, new HandoffStatistics());
        metrics.bindScrub(new ScrubStatistics(List.of(), () -> 0));
        NodeId other = new NodeId(0xB);
        metrics.latencies().name(other, "murmur-2");
        metrics.latencies()
                .record(
                        OperationKind.PUT,
                        List.of(
                                new Span(Stage.LINK, other, 3_000_000),
                                new Span(Stage.REPLICA_QUEUE, other, 1_000_000),
                                new Span(Stage.REPLICA, other, 2_000_000),
                                new Span(Stage.DOOR, other, 500_000)));
        return metrics;
    }

    /// Returns statistics in which the first kind of event has happened once, the second kind twice, and so on.
    private static PaxosStatistics decided() {
        PaxosStatistics paxos = new PaxosStatistics();
        List<PaxosMeter.Event> events = List.of(PaxosMeter.Event.values());
        for (int from = 0; from < events.size(); from++) {
            events.subList(from, events.size()).forEach(paxos::count);
        }
        paxos.publish(new PaxosStatistics.View(Set.of(new GroupId(1), new GroupId(2)), Set.of(new GroupId(3))));
        return paxos;
    }

    private static RaftStatistics led() {
        RaftStatistics raft = new RaftStatistics();
        raft.publish(viewWithFollower("murmur-2"));
        return raft;
    }

    static RaftStatistics.View viewWithFollower(String follower) {
        RaftFigures figures = new RaftFigures(
                256,
                91,
                new RaftFigures.Local(92, 93, 94, 95, 96_000_000_000L),
                Map.of(follower, new RaftFigures.Lag(97, 98_000_000_000L)),
                new RaftFigures.Counts(101, Map.of(ElectionReason.NO_ANSWER, 102L), 103, 104));
        return new RaftStatistics.View(Map.of("jobs", figures), Set.of(), true);
    }

    private static ServerStatistics served() {
        ServerStatistics server = new ServerStatistics();
        server.acceptedConnections().add(12);
        server.rejectedConnections().add(13);
        server.protocolErrors().add(14);
        server.evictedConnections().add(15);
        server.commands().add(16);
        server.errors().add(17);
        server.bytesIn().add(18);
        server.bytesOut().add(19);
        return server;
    }

    /// Returns frame statistics in which the count for each drop reason is the length of the reason's name.
    private static FrameStatistics exchanged() {
        FrameStatistics frames = new FrameStatistics();
        for (int i = 0; i < 21; i++) {
            frames.recordSentForMembership(2);
        }
        frames.recordSentMessages(41);
        frames.linked();
        for (int i = 0; i < 22; i++) {
            frames.recordReceived(2, 3);
        }
        for (DropReason reason : DropReason.values()) {
            for (int i = 0; i < reason.text().length(); i++) {
                frames.dropped(reason);
            }
        }
        frames.unaddressed(46);
        return frames;
    }

    private static StorageCounters committed() {
        StorageCounters storage = new StorageCounters();
        for (int i = 0; i < 31; i++) {
            storage.recordCommit(2, 3, i > 0, 100_000_000);
        }
        return storage;
    }
}
