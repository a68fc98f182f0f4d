package io.murmur.cluster.linked;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Regions of one node each, whose operators change their links. A region's address is its name.
final class Regions {

    private final Map<String, Greeting> greetings = new TreeMap<>();
    private final Map<String, Content> contents = new TreeMap<>();

    private int nodes;
    private int rebuilds;

    Regions add(String name, Content content) {
        return add(name, content, Feature.ownLevel());
    }

    Regions add(String name, Content content, int level) {
        NodeId node = new NodeId(++nodes);
        var member = new Greeting.Node("n1", node, new ClusterState.Member(5, node.bits(), true));
        PartitionMap map = TestCluster.map(1, List.of(node));
        set(
                name,
                new Greeting(
                        new ClusterId(0, node.bits()),
                        0,
                        level,
                        map,
                        List.of(member),
                        List.of(),
                        Links.NONE,
                        List.of()));
        return fill(name, content);
    }

    Regions fill(String name, Content content) {
        contents.put(name, content);
        return this;
    }

    void set(String name, Greeting greeting) {
        greetings.put(name, Greeting.decode(greeting.encode()));
    }

    void remove(String name) {
        greetings.remove(name);
    }

    Greeting greeting(String address) {
        Greeting greeting = greetings.get(address);
        if (greeting == null) {
            throw new PlanRefused(address + " does not answer");
        }
        return greeting;
    }

    private Probe probe(String address) {
        return new Probe(greeting(address), Objects.requireNonNull(contents.get(address)));
    }

    Links links(String name) {
        return greeting(name).links();
    }

    LinkRules rules(String name) {
        List<Greeting> known = greetings.values().stream()
                .filter(other -> links(name).includes(other.cluster()))
                .toList();
        return new LinkRules(greeting(name), known, Safeguards.ALL);
    }

    Regions link(String own, String other) {
        set(
                own,
                greeting(own).withLinks(rules(own).link(other, other, probe(own).content(), this::probe)));
        return this;
    }

    RebuildRules.Plan planRebuild(String own, String source) {
        var rules = new RebuildRules(greeting(own), this::greeting);
        return rules.plan(source, source, new ClusterId(1, ++rebuilds));
    }

    Regions rebuild(String own, String source) {
        Greeting old = greeting(own);
        Links links = planRebuild(own, source).links();
        set(
                own,
                new Greeting(
                        links.idOf(old.cluster()),
                        old.recovery(),
                        old.level(),
                        old.map(),
                        old.nodes(),
                        old.lost(),
                        links,
                        old.terms()));
        return fill(own, Content.UNUSED);
    }

    /// Lets `own` replace its link if the successor answers there, and returns whether it does.
    boolean replace(String own, String other) {
        Links.Link link = Objects.requireNonNull(links(own).named(other));
        Greeting peer = greeting(link.address());
        boolean isSuccessor = rules(own).isSuccessor(link, peer);
        if (isSuccessor) {
            set(own, greeting(own).withLinks(rules(own).replace(other, link.address(), peer)));
        }
        return isSuccessor;
    }

    Regions endCopy(String name) {
        set(name, greeting(name).withLinks(links(name).withCopying(false)));
        return fill(name, Content.KEYS);
    }

    Regions unlink(String own, String other) {
        set(own, greeting(own).withLinks(rules(own).unlink(other)));
        return this;
    }

    /// Returns why no data crosses from the point of view of `own`, or null if it does.
    @Nullable
    String problem(String own, String other) {
        Links.Link link = links(own).named(other);
        return link == null ? "no link" : rules(own).problemOf(link, greeting(link.address()));
    }

    boolean isUp(String one, String other) {
        return problem(one, other) == null && problem(other, one) == null;
    }
}
