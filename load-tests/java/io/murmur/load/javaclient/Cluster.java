package io.murmur.load.javaclient;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Three nodes and a spare, with the faults and membership changes that the commands of this package apply. Not
/// thread-safe.
final class Cluster implements AutoCloseable {

    private static final List<Integer> FOUNDERS = List.of(0, 1, 2);
    private static final int SPARE = 3;
    private static final int TCP_RETRIES = 15;
    private static final long LIMIT_MILLIS = 180_000;
    private static final long PLAN_POLL_MILLIS = 200;

    private final @Nullable Network network;
    private final MurmurFleet fleet;
    private final AdminClient questions;
    private final FaultInjector nodes;
    private final List<Integer> members = new ArrayList<>();

    /// Prepares the nodes without starting them.
    ///
    /// @param hasNetworks whether this process is in an enclosure, where the network can be partitioned
    /// @param environment the environment variables for the start script
    Cluster(boolean hasNetworks, Path program, Path data, Map<String, String> environment) throws IOException {
        // Let the start script build the program first, so that the nodes do not wait for the build.
        Commands.succeed(List.of(program.toString(), "--version"));
        network = hasNetworks ? Network.build(SPARE + 1, TCP_RETRIES) : null;
        fleet = new MurmurFleet(
                network == null ? Site.onLoopback(SPARE + 1) : network,
                program,
                data.resolve("murmur"),
                environment,
                Namespace.SETTINGS + "murmur.cluster { join-token = clients, partitions = 16 }\n");
        questions = new AdminClient(fleet, program, List.of(), List.of(), LIMIT_MILLIS);
        nodes = new FaultInjector(fleet, fleet::pid, network);
    }

    void start() throws IOException {
        for (int node : FOUNDERS) {
            fleet.list(node, FOUNDERS);
            fleet.start(node);
        }
        members.addAll(FOUNDERS);
        awaitService();
    }

    boolean canPartition() {
        return network != null;
    }

    List<InetSocketAddress> addresses() {
        return members.stream().map(fleet::address).toList();
    }

    /// Returns the address of a member other than `node`.
    InetSocketAddress addressBeside(int node) {
        return fleet.address(after(node));
    }

    /// Returns the leader of the default namespace.
    int leader() throws IOException {
        return Leader.of(fleet);
    }

    int follower() throws IOException {
        return after(leader());
    }

    private int after(int node) {
        return members.get((members.indexOf(node) + 1) % members.size());
    }

    /// Applies a fault for some time, and returns when all members serve again.
    void hit(NodeFault hit, int node, long millis) throws IOException {
        nodes.begin(hit, Set.of(node));
        Pause.millis(millis);
        nodes.end(hit, Set.of(node));
        awaitService();
    }

    /// Cuts a node off from the clients as well as from the other nodes.
    void isolate(int node, long millis) throws IOException {
        Objects.requireNonNull(network).silenceClients(node);
        hit(NodeFault.CUT_OFF, node, millis);
    }

    void addSpare() throws IOException {
        fleet.list(SPARE, List.of(members.getFirst()));
        fleet.start(SPARE);
        questions.awaitReady(SPARE);
        members.add(SPARE);
        questions.succeed(SPARE, "plan", "join");
        executePlan(SPARE);
    }

    /// Removes a member by a plan, and then stops it.
    void remove(int node) throws IOException {
        int asked = after(node);
        questions.succeed(asked, "plan", "leave", MurmurFleet.name(node));
        executePlan(asked);
        members.remove(Integer.valueOf(node));
        fleet.stop(node);
    }

    private void executePlan(int asked) throws IOException {
        questions.succeed(asked, "plan", "commit", "--no-watch");
        questions.await("the plan ends", () -> {
            Pause.millis(PLAN_POLL_MILLIS);
            return questions.plan(asked).running() == null;
        });
        if (!questions.plan(asked).succeeded()) {
            throw new IOException(
                    "the plan has failed: " + questions.plan(asked).outcome());
        }
    }

    /// Waits until every member executes writes in every namespace, so that two faults never overlap.
    private void awaitService() throws IOException {
        for (int node : members) {
            questions.awaitReady(node);
            for (Namespace namespace : Namespace.values()) {
                questions.await(
                        "node " + node + " serves " + namespace,
                        () -> questions
                                .ask(node, "SET", namespace.key("ready"), "yes")
                                .equals("OK"));
            }
        }
    }

    void awaitAgreement() throws IOException {
        questions.awaitAgreement(members.getFirst());
    }

    @Override
    public void close() {
        fleet.close();
    }
}
