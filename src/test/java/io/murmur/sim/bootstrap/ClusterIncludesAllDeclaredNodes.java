package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Checks that a cluster includes every declared node that was not left out by name, and that each of these nodes had
/// durably voted for the cluster.
final class ClusterIncludesAllDeclaredNodes implements Checker {

    private record Vote(NodeId node, Object cluster) {}

    @Override
    public void check(List<Fact> facts, Consumer<String> violate) {
        List<Vote> votes = new ArrayList<>();
        for (Fact fact : facts) {
            switch (fact) {
                case Fact.Kept(var node, BootstrapEvent.VoteCast(var proposal, _)) ->
                    votes.add(new Vote(node, proposal.cluster()));
                case Fact.Kept(var node, BootstrapEvent.ClusterProposed(var proposal, _)) ->
                    votes.add(new Vote(node, proposal.cluster()));
                case Fact.Kept(_, BootstrapEvent.ClusterFormed(var formed)) -> judge(formed, votes, violate);
                case Fact.Kept _, Fact.Gone _, Fact.Serving _, Fact.Ended _ -> {}
            }
        }
    }

    private static void judge(FormedCluster formed, List<Vote> votes, Consumer<String> violate) {
        TreeSet<String> names = new TreeSet<>();
        for (FormedCluster.Member member : formed.members()) {
            names.add(member.name());
            if (!votes.contains(new Vote(member.node(), formed.cluster()))) {
                violate.accept("cluster " + formed.cluster() + " counts " + member + ", which had not voted for it");
            }
        }
        if (!names.equals(new TreeSet<>(formed.terms().members()))) {
            violate.accept("cluster " + formed.cluster() + " was formed of " + names + " instead of "
                    + formed.terms().members());
        }
    }
}
