package io.murmur.node;

import io.murmur.actor.Outbox;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.machine.Now;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.view.KnownCluster;
import io.murmur.replication.linked.LinkHost;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// This node, as its [LinkHost] sees it. Thread-safe.
record LinkedNode(NodeContext context, KnownCluster known, FeatureTracker features, NodeReplicas replicas)
        implements LinkHost.Node {

    @Override
    public Introduction self() {
        return context.actors().self();
    }

    @Override
    public OwnProgress progress() {
        return context.actors().progressOf(replicas.models());
    }

    @Override
    public Greeting greeting() {
        FormedCluster formed = known.formed();
        ClusterState state = cluster();
        List<Greeting.Node> nodes = formed.members().stream()
                .map(member -> new Greeting.Node(
                        member.name(),
                        member.node(),
                        new ClusterState.Member(
                                state.incarnationOf(member.node()),
                                member.node().equals(context.self()) ? self().boot() : state.processIdOf(member.node()),
                                state.isReachable(member.node()))))
                .toList();
        return new Greeting(
                formed.links().idOf(formed.cluster()),
                recovery(),
                features.own().common(),
                formed.partitionMap(),
                nodes,
                List.copyOf(formed.lostNodes()),
                formed.links(),
                Greeting.termsOf(
                        formed.terms().partitions(),
                        known.current(),
                        known.features().has(Feature.DATABASES)));
    }

    @Override
    public long recovery() {
        Recovery recovery = context.recoveries().known();
        return Math.max(known.formed().stewards().recovery(), recovery == null ? 0 : recovery.number());
    }

    @Override
    public ClusterState cluster() {
        return known.get();
    }

    @Override
    public void setLinked(LinkedClusters linked) {
        known.update(linked);
    }

    @Override
    public Now now() {
        return new Now(System.nanoTime(), known.wallMillis());
    }

    @Override
    public long spareDiskBytes() {
        return context.spareDiskBytesOf(known, context.self()).orElse(0);
    }

    @Override
    public CompletionStage<Content> content() {
        return replicas.leaderless().content();
    }

    @Override
    public Outbox newOutbox() {
        return context.newOutbox();
    }
}
