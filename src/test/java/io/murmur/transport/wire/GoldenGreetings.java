package io.murmur.transport.wire;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.bootstrap.heartbeat.LinkReply;
import io.murmur.cluster.bootstrap.heartbeat.ObservedAddress;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.bootstrap.heartbeat.SentinelPortAnnouncement;
import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The golden frames whose messages any node may receive, by the names of their files.
final class GoldenGreetings {

    private static final NodeId A = new NodeId(0xA1);
    private static final NodeId B = new NodeId(0xB1);
    private static final Introduction ANT = new Introduction("ant", A, 0xA2, 0xA3);
    private static final ClusterId CLUSTER = new ClusterId(0x0123456789ABCDEFL, 0x0F1E2D3C4B5A6978L);
    private static final Proposal PROPOSAL = new Proposal(CLUSTER, "ant", A);
    private static final ClusterTerms TERMS =
            new ClusterTerms(List.of("ant", "bee", "cat"), List.of("cat"), 2, 4, "default:w=2");
    private static final ClientEndpoints SERVERS = new ClientEndpoints("ant.example", 7379, 7380);

    private static final DataDirectoryStarts STARTS = DataDirectoryStarts.NONE
            .append(new DataDirectoryStarts.Start(0xB1, 0))
            .append(new DataDirectoryStarts.Start(0xB2, 7));

    private GoldenGreetings() {}

    static Map<String, Message> all() {
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("question", question(false));
        named.put("question-news", question(true));
        named.put("answer-blank", answer(new BootstrapPhase.Blank()));
        named.put("answer-proposed", answer(new BootstrapPhase.Proposed(PROPOSAL, TERMS)));
        named.put("answer-voted", answer(new BootstrapPhase.Voted(PROPOSAL, TERMS)));
        named.put("answer-barred", answer(new BootstrapPhase.Barred(CLUSTER, B)));
        named.put("answer-member", answer(new BootstrapPhase.Member(formed())));
        named.put("hello-first", heartbeat(new Contact(true, false, Contact.NO_BOOT, PeerProgress.NOTHING)));
        named.put("hello-joined", heartbeat(new Contact(false, true, 0xB3, new PeerProgress(0xB2, 0xB1, 300))));
        named.put("link-offered", new LinkOffered(7356));
        named.put("link-at", new LinkAt("10.0.0.7", 7356));
        named.put(
                "link-probe",
                new LinkProbe(-7, new LinkProbe.Echo(0xB3, 0x51, 300), List.of(new LinkProbe.Time(B, 11_000))));
        named.put("plain-port", new PlainPortAnnouncement(7378, true, false));
        named.put("level-supported", new LevelSupported(10));
        named.put("level-told", new LevelAnnouncement(2, 1, false));
        named.put("epoch", new EpochFrame(Value.of("for the stewards")));
        named.put("recovery-none", Recovery.none(CLUSTER));
        named.put(
                "recovery",
                new Recovery(CLUSTER, 1, 0x61, new TreeMap<>(Map.of(A, 0xA2L)), new TreeMap<>(Map.of(B, 0xB2L))));
        named.put("sighting", new ObservedAddress(A, 0xA3, "ant.example:7355", 1_700_000_000_000L, STARTS, 0xA4));
        named.put("sentinel-port", new SentinelPortAnnouncement(26379));
        named.put(
                "heartbeat-extension",
                new HeartbeatExtension(
                        0x71, 0x72, 200, true, false, false, List.of(new Suspicion(A, 12, true, false)), List.of(B)));
        named.put("link-reply", new LinkReply(new LinkProbe(0x73, new LinkProbe.Echo(0xA3, 0x74, 50), List.of())));
        return named;
    }

    private static Message question(boolean news) {
        return new BootstrapMessage.Request("bee", ANT, 0x51, news, "ant.example:7355");
    }

    private static Message answer(BootstrapPhase phase) {
        return new BootstrapMessage.Answer("ant", ANT, TERMS, phase, 0x51);
    }

    private static Message heartbeat(Contact contact) {
        return new Heartbeat(CLUSTER, ANT, 1, SERVERS, new OwnProgress(STARTS, 129, contact.joined()), contact);
    }

    private static FormedCluster formed() {
        PartitionMap partitionMap = Planner.firstMap(List.of(A, B), new Partitions(4), 2);
        return new FormedCluster(
                CLUSTER,
                TERMS,
                List.of(new FormedCluster.Member("ant", A), new FormedCluster.Member("bee", B)),
                partitionMap);
    }
}
