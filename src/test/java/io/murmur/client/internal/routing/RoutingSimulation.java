package io.murmur.client.internal.routing;

import java.util.List;
import java.util.stream.Stream;

/// Runs three [ModelClient]s, some [ModelSession]s and a [ModelPipeline] against a [ModelCluster] with unequal links. A
/// seed determines the whole run.
///
/// The first phase injects many faults at once, and calls may fail. The second phase injects one fault at a time. A
/// majority then remains available, so all calls on `raft` and `paxos` keys must succeed. In the third phase the
/// cluster is healthy, and every call must take the fastest way, also after the leaders have moved.
final class RoutingSimulation {

    static final int SESSIONS = 2;

    private static final int STORM_FAULTS = 40;
    private static final int SINGLE_FAULTS = 3;
    private static final int FAULT_MILLIS_MAX = 8_000;

    /// A pause that is longer than any fault and any call.
    private static final int PAUSE_MILLIS = 11_000;

    private enum Fault {
        KILL,
        PAUSE,
        ISOLATE,
        CUT,
        HALF_OPEN,
        NEW_LEADER,
        JOIN_OR_LEAVE,
        MOVE_ALL
    }

    private final Timeline time;
    private final Ledger ledger = new Ledger();
    private final ModelCluster cluster;
    private final List<ModelClient> clientsWithUsers;
    private final List<ModelClient> clients;
    private final ModelPipeline pipeline;

    private RoutingSimulation(long seed, Sabotage sabotage) {
        time = new Timeline(seed);
        cluster = new ModelCluster(time, ledger);
        clientsWithUsers = Stream.of("a", "b", "c")
                .map(name -> new ModelClient(name, ModelClient.USERS, time, ledger, cluster, sabotage))
                .toList();
        for (int i = 0; i < SESSIONS; i++) {
            var _ = new ModelSession("s" + i + "-", time, ledger, cluster.log, clientsWithUsers);
        }
        ModelClient pipelined = new ModelClient("p", 0, time, ledger, cluster, sabotage);
        pipeline = new ModelPipeline(time, ledger, cluster, pipelined, sabotage);
        clients = Stream.concat(clientsWithUsers.stream(), Stream.of(pipelined)).toList();
    }

    static Ledger run(long seed, Sabotage sabotage) {
        return new RoutingSimulation(seed, sabotage).run();
    }

    private Ledger run() {
        cluster.refusesAtRandom = true;
        for (int i = 0; i < STORM_FAULTS; i++) {
            time.runFor(time.random.nextInt(800));
            cause(time.oneOf(List.of(Fault.values())), 2_500);
        }
        cluster.refusesAtRandom = false;
        time.runFor(PAUSE_MILLIS);
        clients.forEach(client -> client.expectsSuccess = true);
        for (int i = 0; i < SINGLE_FAULTS; i++) {
            time.runFor(time.random.nextInt(500));
            cause(time.oneOf(List.of(Fault.values())), FAULT_MILLIS_MAX);
            time.runFor(PAUSE_MILLIS);
        }
        if (!cluster.isHedged) {
            checkRoutes();
            cluster.leader++;
            checkRoutes();
        }
        clients.forEach(client -> client.isStopped = true);
        time.runFor(PAUSE_MILLIS);
        clientsWithUsers.forEach(ModelClient::checkIds);
        pipeline.checkEnded();
        return ledger;
    }

    private void checkRoutes() {
        cluster.isCalm = true;
        // Each node is asked for its link times in turn.
        time.runFor(PAUSE_MILLIS + 2_000L * cluster.members.size());
        clients.forEach(client -> client.transport.checksRoutes = true);
        time.runFor(3_000);
        clients.forEach(client -> client.transport.checksRoutes = false);
    }

    private void cause(Fault fault, int millisMax) {
        ModelCluster.Node node = time.oneOf(cluster.members);
        switch (fault) {
            case KILL -> {
                kill(node);
                time.within(millisMax, () -> node.isDown = !cluster.members.contains(node));
            }
            case PAUSE -> {
                node.isFrozen = true;
                time.within(millisMax, () -> node.isFrozen = false);
            }
            case ISOLATE -> {
                node.isIsolated = true;
                time.within(millisMax, () -> node.isIsolated = false);
            }
            case CUT, HALF_OPEN -> clients.forEach(client -> client.transport.breakOne(fault == Fault.HALF_OPEN));
            case NEW_LEADER -> cluster.leader++;
            case JOIN_OR_LEAVE -> joinOrLeave(node);
            case MOVE_ALL -> cluster.members.forEach(this::move);
        }
    }

    private void kill(ModelCluster.Node node) {
        node.isDown = true;
        clients.forEach(client -> client.transport.breakAll(node, false));
    }

    private void joinOrLeave(ModelCluster.Node node) {
        if (cluster.members.size() == ModelCluster.SEEDS.size() || time.chance(40)) {
            cluster.join();
        } else {
            cluster.members.remove(node);
            cluster.epoch++;
            kill(node);
        }
    }

    /// Moves a node to a new address. The old address is silent at first, and another cluster may then reuse it.
    private void move(ModelCluster.Node node) {
        Address old = node.address;
        node.address = cluster.freshAddress();
        boolean isSilent = time.chance(50);
        clients.forEach(client -> client.transport.breakAll(node, isSilent));
        if (time.chance(30)) {
            time.after(2_000, () -> cluster.reuse(old));
        }
    }
}
