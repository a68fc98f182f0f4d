package io.murmur.load.membership;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/// A member of a Pekko cluster with default settings that does nothing else. It prints changes of reachability in the
/// words of Murmur's log.
public final class PlainPekkoNode {

    private PlainPekkoNode() {}

    /// The arguments are the node's port, and that of the seed node.
    public static void main(String[] arguments) {
        Config config = ConfigFactory.parseString("""
            pekko {
              actor.provider = cluster
              remote.artery.canonical { hostname = "127.0.0.1", port = %s }
              remote.artery.bind.bind-timeout = 60 s
              cluster.seed-nodes = ["pekko://plain@127.0.0.1:%s"]
            }
            """.formatted(arguments[0], arguments[1]));
        ActorSystem<ClusterEvent.ClusterDomainEvent> system = ActorSystem.create(
                Behaviors.receiveMessage(event -> {
                    if (event instanceof ClusterEvent.UnreachableMember) {
                        System.out.println("a member" + IdleNodes.UNREACHABLE);
                    } else if (event instanceof ClusterEvent.ReachableMember
                            || (event instanceof ClusterEvent.MemberUp up
                                    && !up.member().address().toString().endsWith(":" + arguments[0]))) {
                        System.out.println("a member" + IdleNodes.REACHABLE);
                    }
                    return Behaviors.same();
                }),
                "plain",
                config.withFallback(ConfigFactory.defaultReference()));
        Cluster.get(system).subscriptions().tell(Subscribe.create(system, ClusterEvent.ClusterDomainEvent.class));
    }
}
