package io.murmur.load.operator;

import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Forms the cluster and changes it with `murmur plan`, as `src/docs/operate/membership.md` describes.
final class Plans {

    private static final int WRITES = 5;
    private static final List<Integer> WEIGHTS = List.of(50, 100, 200, 400);

    private static final List<String> CONSENSUS_PROTOCOLS = List.of("raft", "paxos");

    /// A `paxos` namespace of [Cluster#SETTINGS] that has no keys between steps.
    private static final String CHANGING = "changing";

    /// The prefix of the namespaces that steps add.
    static final String ADDED = "added";

    private final Cluster cluster;
    private final Inspection inspection;
    private int namespaces;

    Plans(Cluster cluster, Inspection inspection) {
        this.cluster = cluster;
        this.inspection = inspection;
    }

    /// Forms a cluster of three nodes that list each other.
    void formOfThree() throws IOException {
        form(List.of(0, 1, 2));
    }

    /// Starts a single node, lets clients write, and grows the cluster to three nodes. The first node's
    /// configuration file is not updated.
    void growFromOne(RandomGenerator random) throws IOException {
        cluster.fleet().configure(Cluster.FOUNDER, "murmur.cluster.replicas = 1\n");
        form(List.of(Cluster.FOUNDER));
        inspection.awaitWrites(Kind.all(), WRITES);
        startNew(List.of(1, 2));
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "join");
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "replicas", Integer.toString(Cluster.REPLICAS));
        commit(Cluster.REPLICAS, random);
    }

    private void form(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            cluster.list(node, nodes);
            cluster.admit(node);
            cluster.start(node);
        }
        cluster.awaitReady(nodes);
    }

    private void startNew(List<Integer> nodes) throws IOException {
        String token = cluster.questions().plan(Cluster.FOUNDER).cluster();
        for (int node : nodes) {
            cluster.list(node, List.of(Cluster.FOUNDER));
            cluster.fleet().configure(node, "murmur.cluster.join-token = \"" + token + "\"\n");
            cluster.admit(node);
            cluster.start(node);
        }
        cluster.awaitReady(nodes);
    }

    /// Adds the spare node, or removes a node if there are four.
    void resize(RandomGenerator random) throws IOException {
        List<Integer> spare = IntStream.range(0, Cluster.NODES)
                .boxed()
                .filter(node -> !cluster.members().contains(node))
                .toList();
        if (!spare.isEmpty()) {
            startNew(spare);
            cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "join");
            commit(Cluster.REPLICAS, random);
            return;
        }
        int leaving = 1 + random.nextInt(Cluster.NODES - 1);
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "leave", MurmurFleet.name(leaving));
        cluster.dismiss(leaving);
        commit(Cluster.REPLICAS, random);
        cluster.stop(leaving);
        cluster.wipe(leaving);
        inspection.resolveTransactionsOf(leaving);
    }

    /// Makes one random change: changes the number of replicas and reverts it, changes a weight, or adds a
    /// namespace.
    void change(RandomGenerator random) throws IOException {
        switch (random.nextInt(3)) {
            case 0 -> {
                for (int replicas : List.of(1 + random.nextInt(2), Cluster.REPLICAS)) {
                    cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "replicas", Integer.toString(replicas));
                    commit(replicas, random);
                }
            }
            case 1 -> changeWeight(random);
            default -> addNamespace(random);
        }
    }

    private void changeWeight(RandomGenerator random) throws IOException {
        String name = MurmurFleet.name(cluster.shuffled(random).getFirst());
        int old = weightOf(name);
        List<Integer> others = WEIGHTS.stream().filter(weight -> weight != old).toList();
        int weight = others.get(random.nextInt(others.size()));
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "weight", name, Integer.toString(weight));
        commit(Cluster.REPLICAS, random);
        int now = weightOf(name);
        inspection.require("plan weight", now == weight ? List.of() : List.of(name + " has the weight " + now));
    }

    private int weightOf(String name) throws IOException {
        return cluster.questions().plan(Cluster.FOUNDER).nodes().stream()
                .filter(node -> node.name().equals(name))
                .mapToInt(PlanDocument.Node::weight)
                .sum();
    }

    /// Adds a namespace, which gets one write through each member and then stays idle.
    private void addNamespace(RandomGenerator random) throws IOException {
        String name = ADDED + namespaces++;
        String protocol = CONSENSUS_PROTOCOLS.get(random.nextInt(CONSENSUS_PROTOCOLS.size()));
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "namespace", name, "protocol=" + protocol);
        commit(Cluster.REPLICAS, random);
        for (int node : cluster.members()) {
            // The default namespace has no streams.
            cluster.await(MurmurFleet.name(node) + " serves the namespace " + name, () -> {
                String answer = cluster.questions().ask(node, "XADD", name + ":stream", "*", "field", "value");
                return answer.matches("\\d+-\\d+") ? "" : answer;
            });
        }
    }

    /// Changes an empty namespace from `paxos` to another protocol, and back.
    void changeProtocol(RandomGenerator random) throws IOException {
        useAndEmpty();
        for (String protocol : List.of(random.nextBoolean() ? "raft" : "active", "paxos")) {
            setProtocol(protocol, random);
        }
    }

    /// Removes an empty namespace and adds it again, once for each kind of namespace. The configuration files go on
    /// naming it. The first removal shifts the namespaces that follow it, which must keep their keys.
    void removeNamespace(RandomGenerator random) throws IOException {
        useAndEmpty();
        for (String protocol : List.of("raft", "active", "paxos")) {
            cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "remove-namespace", CHANGING);
            commitAndExpect("", random);
            setProtocol(protocol, random);
        }
    }

    private void setProtocol(String protocol, RandomGenerator random) throws IOException {
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "namespace", CHANGING, "protocol=" + protocol);
        commitAndExpect(protocol, random);
    }

    /// @param protocol the protocol of [#CHANGING] after the plan, or an empty string if the plan removes it
    private void commitAndExpect(String protocol, RandomGenerator random) throws IOException {
        commit(Cluster.REPLICAS, random);
        String now = Objects.requireNonNull(
                        cluster.questions().status(Cluster.FOUNDER).cluster())
                .namespaces()
                .stream()
                .filter(namespace -> namespace.name().equals(CHANGING))
                .map(NodeStatus.Namespace::protocol)
                .collect(Collectors.joining());
        inspection.require("plan namespace", now.equals(protocol) ? List.of() : List.of("the protocol is " + now));
        useAndEmpty();
    }

    /// Writes and deletes one key through each member. The value that the key had under the previous protocol must
    /// not come back.
    private void useAndEmpty() throws IOException {
        String key = CHANGING + ":key";
        for (int node : cluster.members()) {
            awaitReply("0", node, "EXISTS", key);
            awaitReply("OK", node, "SET", key, "value");
            awaitReply("value", cluster.membersExcept(List.of(node)).getFirst(), "GET", key);
            // The command is retried until nothing is left to delete.
            awaitReply("0", node, "DEL", key);
        }
    }

    private void awaitReply(String expected, int node, String... words) throws IOException {
        cluster.await(MurmurFleet.name(node) + " replies " + expected + " to " + String.join(" ", words), () -> {
            String reply = cluster.questions().ask(node, words);
            return reply.equals(expected) ? "" : "it replies " + reply;
        });
    }

    /// Commits the draft and watches the plan. In one of three cases, a node is killed while the plan runs.
    private void commit(int replicas, RandomGenerator random) throws IOException {
        int victim = cluster.shuffled(random).getFirst();
        cluster.retryUntilSuccess(Cluster.FOUNDER, "plan", "commit", "--no-watch");
        if (random.nextInt(3) == 0) {
            cluster.pass(random.nextInt(2_000));
            cluster.kill(victim);
            cluster.start(victim);
            cluster.awaitReady(List.of(victim));
        }
        watch(Cluster.FOUNDER, replicas);
    }

    /// Runs `plan watch` until it reports that the plan is finished, and verifies that report.
    void watch(int node, int replicas) throws IOException {
        cluster.retryUntilSuccess(node, "plan", "watch");
        PlanDocument plan = cluster.questions().plan(node);
        inspection.require(
                "plan watch",
                Claims.ofFinishedPlan(plan, Cluster.names(cluster.members()), replicas, Cluster.PARTITIONS));
    }
}
