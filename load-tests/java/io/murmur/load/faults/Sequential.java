package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.twin.Connection;
import io.murmur.load.twin.TwinClient;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.opentest4j.TestAbortedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that compares leaderless commands with Redis while replicas are outdated.
@Command(
        name = "sequential",
        header = "Compares random commands on active keys with a real Redis, under faults (10 minutes).",
        description = """

            One client sends random commands of all types through random nodes, and to redis-server 7.4. Each fault
            hits one node after another. Repair is delayed, and a node that has just returned gets most commands, so
            outdated replicas often execute them. Half of the expiry times pass during the run.

            Replies, contents and expiry times must be those of Redis. A difference is shown with the last commands of
            its keys. After UNKNOWN, a key rests until the replicas agree, and Redis then gets its contents. The seed
            chooses the commands, but they also depend on the timing.
            """)
final class Sequential implements Scenario {

    /// Longer than the timeout of a command, so that the node replies first.
    private static final int REPLY_MILLIS = 30_000;

    @Option(names = "--faults", split = ",", description = "The faults, in order.")
    private List<NodeFault> faults =
            List.of(NodeFault.RESTARTED, NodeFault.CUT_OFF, NodeFault.KILLED, NodeFault.CUT_FROM_ONE);

    @Option(names = "--nodes", description = "Number of nodes. Each key has three replicas.")
    private int nodes = 3;

    @Option(names = "--rounds", description = "How often the faults are repeated.")
    private int rounds = 1;

    @Option(names = "--seed", description = "Chooses the commands. By default, a new one.")
    private long seed = new SplittableRandom().nextInt(1_000_000);

    @Option(names = "--keys", description = "Number of keys.")
    private int keys = 300;

    @Option(names = "--repair-after", description = "Seconds for which repair ignores a difference, up to 60.")
    private int repairSeconds = 15;

    @Option(names = "--rows-above", description = "The setting murmur.replica.rows-above.")
    private int rowsAbove = 64;

    /// After a restart, the replicas agree only after about ten exchanges, each of which waits for `--repair-after`.
    @Mixin
    private Timing timing = new Timing(4, 8, 300);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public int nodes() {
        return nodes;
    }

    @Override
    public String settings() {
        return """
            murmur {
              cluster.partitions = 16
              namespaces.default { protocol = active, conditions = best-effort }
              exchange.settle = %d s
              replica.rows-above = %d
            }
            """.formatted(repairSeconds, rowsAbove);
    }

    @Override
    public List<NodeFault> faults() {
        return faults;
    }

    @Override
    public void validate() {
        Scenario.require(nodes >= 3, "--nodes must be at least 3");
        Scenario.require(rounds > 0 && keys > 0, "--rounds and --keys must be positive");
        Scenario.require(repairSeconds >= 0 && repairSeconds <= 60, "--repair-after must be from 0 to 60");
        Scenario.require(
                faults.stream()
                        .map(NodeFault::needs)
                        .allMatch(needs -> needs == NodeFault.Needs.NOTHING || needs == NodeFault.Needs.NETWORK),
                "--faults takes only faults of processes and networks");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException {
        List<Connection> connections = new ArrayList<>();
        try (RealRedis server = new RealRedis(data);
                Connection redis = new Connection(Ports.loopback(server.port()), REPLY_MILLIS)) {
            openPlainPorts(admin.nodes(), connections);
            runner.say("seed %d", seed);
            runner.startAll(List.of("probe"));
            // A time that is set before a fault can pass after it.
            long horizonMillis = timing.faultMillis() + 2 * timing.steadyMillis();
            injectAll(runner, admin, new TwinClient(connections, redis, seed, keys, horizonMillis, runner.findings()));
        } catch (TestAbortedException noRedis) {
            runner.findings().notShown(String.valueOf(noRedis.getMessage()));
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    /// Only the plain port serves commands with keys of several slots.
    private void openPlainPorts(MurmurFleet fleet, List<Connection> connections) throws IOException {
        List<Integer> ports = Ports.free(nodes);
        for (int node = 0; node < nodes; node++) {
            fleet.configure(node, "murmur.ports.single = " + ports.get(node) + "\n");
            connections.add(
                    new Connection(new InetSocketAddress(fleet.site().host(node), ports.get(node)), REPLY_MILLIS));
        }
    }

    private void injectAll(Runner runner, AdminClient admin, TwinClient client) throws IOException {
        List<NodeFault> possible = runner.possible(faults);
        TwinWorkload workload = new TwinWorkload(client, 2 * keys);
        for (int round = 0; round < rounds; round++) {
            for (NodeFault fault : possible) {
                for (int node : runner.all()) {
                    runner.inject(fault, node, workload);
                }
                check("after " + fault, runner, new Agreement(admin), client);
            }
        }
        if (client.commandsAfterMiss() == 0) {
            runner.findings().notShown("no command followed a write that a replica had missed");
        }
    }

    private void check(String name, Runner runner, Agreement agreement, TwinClient client) throws IOException {
        client.awaitExpiry();
        client.readAll(name, 0);
        runner.await(name + ": the replicas agree", agreement::isReached);
        client.resynchronize();
        for (int node : runner.all()) {
            client.readAll(name + " and repair", node);
        }
        runner.say("%s: %s", name, client.summary());
    }
}
