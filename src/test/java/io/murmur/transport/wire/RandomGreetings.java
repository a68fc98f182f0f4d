package io.murmur.transport.wire;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Random;

/// Random messages that any node may receive, of every kind and bootstrap phase.
final class RandomGreetings {

    private static final List<String> NAMES = List.of("ant", "bee", "cat", "d\u00f6g");

    private final Random random;

    RandomGreetings(Random random) {
        this.random = random;
    }

    Message next() {
        return switch (random.nextInt(6)) {
            case 0 -> new BootstrapMessage.Request(name(), self(), number(), random.nextBoolean(), name() + ":7355");
            case 1 -> new BootstrapMessage.Answer(name(), self(), terms(), phase(), number());
            case 2 -> new LinkOffered(1 + random.nextInt(65_535));
            case 3 -> new LinkAt(name(), 1 + random.nextInt(65_535));
            case 4 -> new EpochFrame(Value.of(name()));
            default -> new Heartbeat(cluster(), self(), number(), endpoints(), dataDirectory(), contact());
        };
    }

    private BootstrapPhase phase() {
        return switch (random.nextInt(5)) {
            case 0 -> new BootstrapPhase.Blank();
            case 1 -> new BootstrapPhase.Proposed(proposal(), terms());
            case 2 -> new BootstrapPhase.Voted(proposal(), terms());
            case 3 -> new BootstrapPhase.Barred(cluster(), new NodeId(number()));
            default -> new BootstrapPhase.Member(formed());
        };
    }

    private FormedCluster formed() {
        ClusterTerms terms = terms();
        List<FormedCluster.Member> members = terms.members().stream()
                .map(name -> new FormedCluster.Member(name, new NodeId(100L + NAMES.indexOf(name))))
                .toList();
        return FormedCluster.firstEpoch(cluster(), terms, members);
    }

    private ClusterTerms terms() {
        List<String> nodes = NAMES.subList(0, 1 + random.nextInt(NAMES.size()));
        List<String> excluded = nodes.subList(0, random.nextInt(nodes.size()));
        int replicas = 1 + random.nextInt(nodes.size() - excluded.size());
        return new ClusterTerms(nodes, excluded, replicas, 1 << random.nextInt(4), "w=" + random.nextInt(3));
    }

    private Proposal proposal() {
        return new Proposal(cluster(), name(), new NodeId(number()));
    }

    private ClientEndpoints endpoints() {
        return new ClientEndpoints(
                "host" + random.nextInt(100), 1 + random.nextInt(65_535), 1 + random.nextInt(65_535));
    }

    private Contact contact() {
        return new Contact(random.nextBoolean(), random.nextBoolean(), number(), peerProgress());
    }

    private OwnProgress dataDirectory() {
        DataDirectoryStarts starts = DataDirectoryStarts.NONE;
        for (int i = random.nextInt(20); i > 0; i--) {
            starts = starts.append(new DataDirectoryStarts.Start(number(), random.nextLong(Long.MAX_VALUE)));
        }
        return new OwnProgress(starts, random.nextLong(Long.MAX_VALUE), random.nextBoolean());
    }

    private PeerProgress peerProgress() {
        return new PeerProgress(number(), number(), random.nextLong(Long.MAX_VALUE));
    }

    private Introduction self() {
        return new Introduction(name(), new NodeId(number()), number(), number());
    }

    private ClusterId cluster() {
        return new ClusterId(number(), number() | 1);
    }

    private String name() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    private long number() {
        return random.nextLong();
    }
}
